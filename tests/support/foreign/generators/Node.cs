// Uses the client that NSwag has made for the whole API.  Arguments: URL, a login token, a signed transaction.
using System;
using System.IO;
using System.Linq;
using System.Net.Http;
using Generated;

static Stream Open(string token) => new MemoryStream(System.Text.Encoding.UTF8.GetBytes(token));

var http = new HttpClient();
var client = new Client(args[0], http);
var login = await client.LogInAsync(Open(args[1]));
http.DefaultRequestHeaders.Add("Authorization", $"Bearer {login.Access_token}");
var accepted = await client.SubmitTransactionAsync(body: Open(args[2]));
Transaction found;
do found = await client.GetTransactionAsync(accepted.Id, wait: Wait.Final);
while (found.Final != true);
var page = await client.ListPrivateRecordsAsync("members", key: new[] { "M020" });
Console.WriteLine($"{accepted.Status},{found.Status},{page.Records.Single().Key}");

// These throw if the client cannot read the answer.
await client.GetStatusAsync();
await client.GetNetworkAsync();
await client.GetBlockAsync("1");
await client.ListContractsAsync();
await client.ListFunctionsAsync();
await client.ListPrivateVersionsAsync("members", "M011");
await client.GetPrivateTotalsAsync("members", group: "section", of: "fee,children");
await client.ProveTransactionAsync(accepted.Id);
await client.GetFlatRecordAsync("members", "M020");
await client.GetRecordAsync("members", "M020");
await client.GetSuccessionAsync(from: "final");
await client.GetHealthAsync();
await client.GetPageAsync();
