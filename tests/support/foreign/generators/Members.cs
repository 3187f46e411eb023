// Uses the client that NSwag has made for the usual register.  Arguments: URL, API key, a new member as JSON.
using System;
using System.Linq;
using System.Net.Http;
using Generated;

var http = new HttpClient();
http.DefaultRequestHeaders.Add("Authorization", $"Bearer {args[1]}");
var client = new Client(args[0], http);
var member = MembersCreate.FromJson(args[2]);
await client.CreateMembersAsync(body: member);
if ((await client.GetMembersAsync(member.Id)).Iban != member.Iban) throw new Exception("The IBAN differs.");
await client.UpdateMembersAsync(key: member.Id, body: new MembersUpdate { Fee = "7.5", _reason = "New rate" });
var listed = (await client.ListMembersAsync(where_id: member.Id)).Records.Single();
Console.WriteLine($"{listed.Name},{listed.Fee},{listed.Notes},{listed.Revision}");
