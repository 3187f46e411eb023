// npm's oidc-provider on loopback, with the script of oidc_provider.py.  Prints its issuer, and ends with stdin.
// The library runs the protocol.  This file only edits its answers where the script asks for a habit or a forgery.
const crypto = require('crypto');
const http = require('http');
const { text } = require('stream/consumers');
const { pathToFileURL } = require('url');

const [clientId, clientSecret] = process.argv.slice(2);
const PROFILE = ['name', 'preferred_username', 'employee_id', 'oid', 'hd', 'roles', 'groups'];
const requests = {};
const lastGrants = {};  // by account; Dex keeps only the refresh token of the last login
let script = {};

const CURVES = { ES256: 'P-256', ES384: 'P-384', ES512: 'P-521' };
const UNUSUAL_RSA = { 'exponent 3': { publicExponent: 3 }, '1024 bits': { modulusLength: 1024 } };

function makeKey(name) {
  const pair = name in CURVES ? crypto.generateKeyPairSync('ec', { namedCurve: CURVES[name] })
    : crypto.generateKeyPairSync('rsa', { modulusLength: 2048, ...UNUSUAL_RSA[name] });
  return { ...pair, kid: crypto.randomUUID(), alg: /^[EPR]S\d+$/.test(name) ? name : 'RS256' };
}
const keys = { 0: makeKey(0) };
const findKey = (name) => (keys[name] ??= makeKey(name));
const writeJwk = (key, half) => ({ ...key[half].export({ format: 'jwk' }), kid: key.kid, use: 'sig' });
const encode = (bytes) => Buffer.from(bytes).toString('base64url');
const has = (habits) => script.habits === habits;
const pairwise = (sub) => encode(crypto.createHash('sha256').update(clientId + sub).digest());

function edit(object, changes) {
  for (const [name, value] of Object.entries(changes)) {
    if (value === null) delete object[name];
    else object[name] = value;
  }
  return object;
}

/** Edits the claims of an ID token as the imitated provider would write them. */
function imitate(claims) {
  const { groups = [] } = claims;
  if (script.habits && groups.length === 0) delete claims.groups;
  if (has('entra')) edit(claims, { sub: pairwise(claims.sub), iat: claims.iat - 300, nbf: claims.iat - 300 });
  if (has('entra') && groups.length > 200) {
    edit(claims, { groups: null, _claim_names: { groups: 'src1' }, _claim_sources: { src1: { endpoint: claims.iss } } });
  }
  if (has('keycloak') && groups.length > 0) {
    edit(claims, { groups: groups.map((name) => `/staff/${name}`), realm_access: { roles: groups } });
  }
  if (has('google')) delete claims.groups;
  if (has('google') || has('dex')) delete claims.auth_time;
  if (script.ignores_fresh) claims.auth_time = claims.iat - 3600;
  for (const name of script.only_in_userinfo) delete claims[name];
  return edit(claims, script.claims);
}

function signAgain(token) {
  const original = Buffer.from(token.split('.')[1], 'base64url').toString();
  const payload = JSON.stringify(imitate(JSON.parse(original))).replace(/}$/, `${script.raw_claims}}`);
  if (payload === original && script.key === 0 && !script.forgery) return token;
  const key = findKey(script.key);
  const alg = ['none', 'HS256'].includes(script.forgery) ? script.forgery : key.alg;
  const kid = script.forgery === 'unknown kid' ? crypto.randomUUID() : key.kid;
  const input = `${encode(JSON.stringify({ alg, kid, typ: 'JWT' }))}.${encode(payload)}`;
  if (alg === 'none') return `${input}.`;
  if (alg === 'HS256') return `${input}.${encode(crypto.createHmac('sha256', clientSecret).update(input).digest())}`;
  const signer = script.forgery === 'foreign key' ? findKey('foreign') : key;
  const padding = alg.startsWith('PS') ? crypto.constants.RSA_PKCS1_PSS_PADDING : undefined;
  const options = { key: signer.privateKey, padding, saltLength: alg.slice(2) / 8, dsaEncoding: 'ieee-p1363' };
  return `${input}.${encode(crypto.sign(`sha${alg.slice(2)}`, Buffer.from(input), options))}`;
}

const editors = {
  discovery({ body }) {
    if (script.habits) delete body.authorization_response_iss_parameter_supported;
    if (has('entra')) body.cloud_instance_name = 'microsoftonline.com';
    if (has('adfs')) body.access_token_issuer = `${body.issuer}/services/trust`;
    if (has('google')) body.scopes_supported = ['openid', 'email', 'profile'];
    edit(body, script.discovery);
  },
  jwks({ body }) {
    if (script.key !== 0) body.keys = [writeJwk(findKey(script.key), 'publicKey')];
    if (has('keycloak')) body.keys = [{ ...writeJwk(findKey('foreign'), 'publicKey'), use: 'enc' }, ...body.keys];
  },
  token(ctx) {
    const { body, oidc } = ctx;
    const isRefresh = oidc.params?.grant_type === 'refresh_token';
    if (isRefresh) requests.refresh = (requests.refresh ?? 0) + 1;
    if (isRefresh && !script.refreshes_id_token) delete body.id_token;
    if (!isRefresh && body.refresh_token) lastGrants[oidc.account.accountId] = oidc.entities.Grant.jti;
    if (isRefresh && has('dex') && body.error) {
      ctx.status = ctx.state.isDeleted ? 500 : 400;
      const claimed = 'Refresh token is invalid or has already been claimed by another client.';
      edit(body, { error: 'invalid_request', error_description: ctx.state.isDeleted ? null : claimed });
    }
    if (body.id_token) body.id_token = signAgain(body.id_token);
    edit(body, script.token_answer);
  },
  userinfo({ body }) {
    if (has('entra')) edit(body, { sub: pairwise(body.sub), oid: null, groups: null, roles: null });
    if (script.habits && (has('google') || body.groups?.length === 0)) delete body.groups;
    edit(body, script.userinfo);
  },
};

async function interact(provider, ctx) {
  const { prompt, params, session } = await provider.interactionDetails(ctx.req, ctx.res);
  const finish = async (result) => ctx.redirect(await provider.interactionResult(ctx.req, ctx.res, result));
  const deny = (reason) => finish({ error: 'access_denied', error_description: reason });
  ctx.status = 303;
  if (has('entra') && params.prompt?.includes('consent')) return deny('AADSTS90094: An admin must consent.');
  if (prompt.name === 'consent') {
    const grant = new provider.Grant({ accountId: session.accountId, clientId });
    grant.addOIDCScope(params.scope);
    return finish({ consent: { grantId: await grant.save() } });
  }
  if (ctx.method === 'POST') {
    const accountId = new URLSearchParams(await text(ctx.req)).get('account');
    return isEnabled(accountId) ? finish({ login: { accountId } }) : deny('The account is disabled.');
  }
  ctx.status = 200;
  ctx.set('Cross-Origin-Opener-Policy', 'same-origin');  // It cuts the link between a popup and its opener.
  ctx.body = `<!doctype html><html lang="en"><title>Test provider</title><link rel="icon" href="data:,">
    <form method="post"><label>Account <input name="account" autofocus></label> <button>Log in</button></form>`;
  return undefined;
}

const isEnabled = (id) => id in script.accounts && !script.accounts[id].disabled;

function findAccount(ctx, sub, token) {
  if (has('dex') && token?.kind === 'RefreshToken' && token.grantId !== lastGrants[sub]) return undefined;
  ctx.state.isDeleted = token && !isEnabled(sub);
  return ctx.state.isDeleted ? undefined : { accountId: sub, claims: () => ({ sub, ...script.accounts[sub] }) };
}

function configure({ interactionPolicy }) {
  const policy = interactionPolicy.base();
  policy.get('login').checks.add(new interactionPolicy.Check('disabled', 'The account is disabled.',
    (ctx) => !isEnabled(ctx.oidc.session.accountId)));
  return {
    clients: [{ client_id: clientId, client_secret: clientSecret, redirect_uris: ['http://127.0.0.1/'],
      grant_types: ['authorization_code', 'refresh_token'] }],
    claims: { profile: PROFILE, email: ['email'] },
    conformIdTokenClaims: false,
    cookies: { keys: [crypto.randomUUID()] },
    jwks: { keys: [writeJwk(keys[0], 'privateKey')] },
    features: { devInteractions: { enabled: false } },
    interactions: { policy, url: (_, { uid }) => `/login/${uid}` },
    findAccount,
    expiresWithSession: () => false,
    issueRefreshToken: (_ctx, _client, code) => script.refresh !== 'none' && (has('entra') || code.scopes.has('offline_access')),
    rotateRefreshToken: () => script.refresh === 'rotate' || has('dex'),
    renderError: (ctx, out) => { ctx.body = JSON.stringify(out); },
    ttl: Object.fromEntries(['AccessToken', 'Grant', 'IdToken', 'Interaction', 'RefreshToken', 'Session']
      .map((name) => [name, 400 * 86400])),  // some tests set the clock of the node ahead
  };
}

function isReturnAllowed(url) {
  return script.return_urls ? script.return_urls.includes(url) : /^https?:\/\/(127\.0\.0\.1|localhost)(:\d+)?\/$/.test(url);
}

const BACK_CHANNEL = { '/.well-known/openid-configuration': 'discovery', '/jwks': 'jwks', '/token': 'token', '/me': 'userinfo' };

async function answer(provider, ctx, next) {
  if (ctx.path === '/script') {
    script = JSON.parse(await text(ctx.req));
    ctx.body = requests;
    return;
  }
  if (ctx.path.startsWith('/login/')) return interact(provider, ctx);
  if (ctx.path === '/auth' && script.ignores_fresh) {
    ctx.query = edit({ ...ctx.query }, { max_age: null, prompt: ctx.query.prompt?.includes('consent') ? 'consent' : null });
  }
  const endpoint = BACK_CHANNEL[ctx.path];
  if (!endpoint) return next();
  requests[endpoint] = (requests[endpoint] ?? 0) + 1;
  while (script.silent.includes(endpoint)) await new Promise((resolve) => { setTimeout(resolve, 50); });
  if (script.down.includes(endpoint)) {
    ctx.status = 503;
  } else if (endpoint === 'userinfo' && has('adfs')) {
    ctx.status = 401;
  } else if (endpoint === 'token' && script.secret_expired) {
    ctx.status = 401;
    ctx.body = { error: 'invalid_client', error_description: 'AADSTS7000222: The client secret is expired.\r\nTrace ID: 1' };
  } else {
    await next();
    if (typeof ctx.body !== 'object') return;
    ctx.body = { ...ctx.body };  // the library keeps some of its answers
    editors[endpoint](ctx);
  }
}

const server = http.createServer().listen(0, '127.0.0.1', async () => {
  const library = await import(pathToFileURL(require.resolve('oidc-provider')));
  // For a browser, localhost is another site than the node's 127.0.0.1.
  const provider = new library.Provider(`http://localhost:${server.address().port}`, configure(library));
  provider.Client.prototype.redirectUriAllowed = isReturnAllowed;
  provider.use((ctx, next) => answer(provider, ctx, next));
  provider.on('server_error', (_, error) => console.error(error));
  server.on('request', provider.callback());
  console.log(provider.issuer);
});
process.stdin.on('end', () => process.exit()).resume();
