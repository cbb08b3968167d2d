using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Praetor.Foundation.Network;
using Praetor.Proxy.Tests.Loopback;
using Praetor.TestKit.Login;
using Xunit;

namespace Praetor.Proxy.Tests.Authorization;

/// <summary>A running proxy verifies JWTs, and gives the claims of only valid tokens to the intentions.</summary>
public sealed class JwtTests : IDisposable
{
    private const string Issuer = "https://issuer.example/okta";
    private const string NotSigned = "not signed by any of the provider's keys";

    private static readonly long Now = StoppedClock.Start.ToUnixTimeSeconds();

    private readonly TokenSigner _provider = new();
    private readonly TokenSigner _attacker = new();

    private byte[] KeySet => JsonSerializer.SerializeToUtf8Bytes(new { keys = new[] { _provider.Jwk() } });

    [Theory]
    [InlineData("valid", 200, "")]
    [InlineData("missing", 403, "no JWT")]
    [InlineData("malformed", 403, "error parsing token")]
    [InlineData("claims changed after signing", 403, NotSigned)]
    [InlineData("signature removed", 403, NotSigned)]
    [InlineData("algorithm none", 403, NotSigned)]
    [InlineData("HMAC with the public key as the secret", 403, NotSigned)]
    [InlineData("wrong key", 403, NotSigned)]
    [InlineData("wrong key that the header contains", 403, NotSigned)]
    [InlineData("expired within the clock skew", 200, "")]
    [InlineData("expired", 403, "expired")]
    [InlineData("expiry that is not a number", 403, "numbers")]
    [InlineData("not yet valid within the clock skew", 200, "")]
    [InlineData("not yet valid", 403, "not valid yet")]
    [InlineData("wrong issuer", 403, "issuer")]
    [InlineData("one right audience among others", 200, "")]
    [InlineData("wrong audience", 403, "audience")]
    [InlineData("no audience", 403, "audience")]
    public async Task Intention_that_requires_a_JWT_allows_only_a_valid_token(string token, int expected, string cause)
    {
        await using var proxy = await TestProxy.StartAsync(Sidecar());
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync("/", FormatHeader(CreateToken(token))));
        proxy.AssertLogged(cause);
    }

    [Theory]
    [InlineData("valid", 200)]
    [InlineData("missing", 401)]
    [InlineData("wrong key", 401)]
    [InlineData("expired", 401)]
    public async Task Filter_that_requires_a_provider_rejects_an_invalid_token_by_itself(string token, int expected)
    {
        var config = Sidecar()
            .With("RBAC", "'rules':{'action':'DENY'}")
            .With("requires", "'requiresAny':null,'providerName':'okta'");
        await using var proxy = await TestProxy.StartAsync(config);
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync("/", FormatHeader(CreateToken(token))));
    }

    [Theory]
    [InlineData("/admin", "admin", 200)]
    [InlineData("/admin", "user", 403)]
    [InlineData("/admin", null, 403)]
    [InlineData("/", "user", 200)]
    public async Task Intention_compares_the_claims_of_the_token(string path, string? role, int expected)
    {
        await using var proxy = await TestProxy.StartAsync(Sidecar());
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync(path, FormatHeader(SignedWith("role", role))));
    }

    [Theory]
    [InlineData("okta", 200)]
    [InlineData("other", 403)]
    public async Task Claims_count_only_for_the_provider_that_verified_them(string provider, int expected)
    {
        await using var proxy = await TestProxy.StartAsync(Sidecar(provider));
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync("/", FormatHeader(CreateToken("valid"))));
    }

    [Theory]
    [InlineData("/?tok=TOKEN", "", 200)]
    [InlineData("/", "Cookie: a=b; ck=TOKEN", 200)]
    [InlineData("/?access_token=TOKEN", "", 403)]
    [InlineData("/", "Authorization: Basic TOKEN", 403)]
    public async Task Token_counts_only_in_the_locations_of_its_provider(string path, string header, int expected)
    {
        await using var proxy = await TestProxy.StartAsync(Sidecar());
        var client = await proxy.ConnectAsAsync("api");
        var token = CreateToken("valid");

        var status = await client.GetAsync(path.Replace("TOKEN", token), header.Replace("TOKEN", token));

        await proxy.AssertOutcomeAsync(expected, status);
    }

    [Theory]
    [InlineData("valid", 200, 200)]
    [InlineData("wrong key", 200, 403)]
    [InlineData("valid", 500, 403)]
    public async Task Remote_keys_verify_a_token_only_if_they_can_be_fetched(string token, int keysStatus, int expected)
    {
        var config = Sidecar()
            .With(
                "okta",
                "'localJwks':null,'remoteJwks':{'httpUri':{'uri':'http://issuer.example/keys','cluster':'local_app'}}"
            );
        await using var proxy = await TestProxy.StartAsync(config);
        proxy.Web.Respond = _ => new WebReply(keysStatus, KeySet);
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync("/", FormatHeader(CreateToken(token))));
    }

    /// <summary>Bug: each change of the intentions discarded the keys, although the key server might be down.</summary>
    [Theory]
    [InlineData("keys", 200)]
    [InlineData("other-keys", 403)]
    public async Task New_listener_keeps_the_cached_keys_only_of_an_unchanged_provider(string path, int expected)
    {
        await using var proxy = await TestProxy.StartAsync(WithKeysAt("keys"));
        proxy.Web.Respond = _ => new WebReply(200, KeySet);
        var client = await proxy.ConnectAsAsync("api");
        var header = FormatHeader(CreateToken("valid"));
        Assert.Equal(200, await client.GetAsync("/", header));

        proxy.Web.Respond = _ => new WebReply(500, KeySet);
        Assert.Empty(proxy.Apply(WithKeysAt("keys")));
        Assert.Empty(proxy.Apply(WithKeysAt(path)));

        Assert.Equal(expected, await (await proxy.ConnectAsAsync("api")).GetAsync("/", header));

        ProxyConfig WithKeysAt(string name) =>
            Sidecar()
                .With(
                    "okta",
                    $"'localJwks':null,'remoteJwks':{{'httpUri':{{'uri':'http://a/{name}','cluster':'local_app'}}}}"
                );
    }

    [Theory]
    [InlineData("valid", true)]
    [InlineData("missing", false)]
    [InlineData("wrong key", false)]
    public async Task Application_receives_only_verified_claims_in_the_payload_header(string token, bool hasClaims)
    {
        await using var proxy = await TestProxy.StartAsync(Sidecar().With("RBAC", "'rules':{'action':'DENY'}"));
        var client = await proxy.ConnectAsAsync("api");

        Assert.Equal(
            200,
            await client.GetAsync(
                "/",
                FormatHeader(CreateToken(token)),
                "x-user-jwt: from-the-client",
                "x_user_jwt: from-the-client"
            )
        );

        var request = Assert.Single((await proxy.StopAsync()).Requests);
        Assert.DoesNotContain("from-the-client", request, StringComparison.Ordinal);
        Assert.Equal(hasClaims, request.Contains("x-user-jwt: ", StringComparison.Ordinal));
    }

    /// <summary>Bug: a key server that hung stalled each request for 15 seconds.</summary>
    /// <remarks>The provider has the <see cref="StoppedClock.ExpiringTimeout"/>.</remarks>
    [Fact]
    public async Task Fetch_of_remote_keys_ends_at_the_timeout_of_the_provider()
    {
        const string Remote =
            "'remoteJwks':{'httpUri':{'uri':'http://a/keys','cluster':'local_app','timeout':'0.007s'}}";
        await using var proxy = await TestProxy.StartAsync(Sidecar().With("okta", $"'localJwks':null,{Remote}"));
        proxy.Web.Released = new TaskCompletionSource().Task;
        var client = await proxy.ConnectAsAsync("api");

        Assert.Equal(403, await client.GetAsync("/", FormatHeader(CreateToken("valid"))));
    }

    /// <summary>Bug: a provider without an issuer denied every token.</summary>
    [Theory]
    [InlineData("wrong issuer", 200)]
    [InlineData("wrong key", 403)]
    [InlineData("missing", 403)]
    public async Task Provider_without_an_issuer_accepts_any_token_that_it_has_verified(string token, int expected)
    {
        const string Verified =
            "'filter':'envoy.filters.http.jwt_authn','path':[{'key':'jwt_payload_okta'}],'value':{'presentMatch':true}";
        var config = Sidecar()
            .With("okta", "'issuer':''")
            .With(
                "RBAC",
                "'rules':{'policies':{'p':{'permissions':[{'any':true}],'principals':[{'metadata':{"
                    + Verified
                    + "}}]}}}"
            );
        await using var proxy = await TestProxy.StartAsync(config);
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync("/", FormatHeader(CreateToken(token))));
    }

    /// <summary>Bug: the proxy closed the listener, also for the requests that need no token.</summary>
    [Fact]
    public async Task Missing_key_file_denies_only_the_requests_that_need_a_token()
    {
        var config = Sidecar().With("localJwks", "'inlineBytes':null,'filename':'/missing/keys.json'");
        await using var proxy = await TestProxy.StartAsync(config);
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(403, await client.GetAsync("/", FormatHeader(CreateToken("valid"))));
        proxy.AssertLogged("/missing/keys.json");
    }

    [Fact]
    public async Task JWT_is_verified_again_for_each_request_of_a_connection()
    {
        await using var proxy = await TestProxy.StartAsync(Sidecar());
        var client = await proxy.ConnectAsAsync("api");
        var header = FormatHeader(CreateToken("valid"));

        Assert.Equal(200, await client.GetAsync("/", header));
        Assert.Equal(403, await client.GetAsync("/"));
        proxy.Clock.Advance(TimeSpan.FromHours(2));
        Assert.Equal(403, await client.GetAsync("/", header));

        Assert.Single((await proxy.StopAsync()).Requests);
    }

    public void Dispose()
    {
        _provider.Dispose();
        _attacker.Dispose();
    }

    /// <summary>
    /// The recorded provider with this test's key, under default deny. An intention requires a token of the provider
    /// for every path, and the claim <c>role=admin</c> below <c>/admin</c>.
    /// </summary>
    /// <param name="provider">The provider whose claims the intention reads. Only "okta" verifies tokens.</param>
    private ProxyConfig Sidecar(string provider = "okta") =>
        new ProxyConfig("jwt-provider-local")
            .With("localJwks", $"'inlineString':null,'inlineBytes':'{Convert.ToBase64String(KeySet)}'")
            .With(
                "RBAC",
                $$"""
                'rules': { 'action': 'ALLOW', 'policies': { 'consul-intentions-layer7-0': {
                  'principals': [{{ClaimRule(provider, "iss", Issuer)}}],
                  'permissions': [
                    { 'notRule': { 'urlPath': { 'path': { 'prefix': '/admin' } } } },
                    {{ClaimRule(provider, "role", "admin")}}
                  ]
                } } }
                """
            );

    private static string ClaimRule(string provider, string claim, string value) =>
        $$"""
            { 'metadata': {
              'filter': 'envoy.filters.http.jwt_authn',
              'path': [{ 'key': 'jwt_payload_{{provider}}' }, { 'key': '{{claim}}' }],
              'value': { 'stringMatch': { 'exact': '{{value}}' } }
            } }
            """;

    private static string FormatHeader(string token) => token.Length == 0 ? "" : $"Authorization: Bearer {token}";

    /// <summary>Each token differs from the valid token in one respect. The default clock skew is 60 seconds.</summary>
    private string CreateToken(string description) =>
        description switch
        {
            "valid" => _provider.Sign(Claims()),
            "missing" => "",
            "malformed" => "a.b",
            "claims changed after signing" => ReplaceWithSignature(SignedWith("role", "admin"), CreateToken("valid")),
            "signature removed" => TokenSigner.Token(new { alg = "ES256" }, Claims(), static _ => []),
            "algorithm none" => TokenSigner.Token(new { alg = "none" }, Claims(), static _ => []),
            "HMAC with the public key as the secret" => TokenSigner.Token(
                new { alg = "HS256" },
                Claims(),
                bytes => HMACSHA256.HashData(Encoding.ASCII.GetBytes(_provider.Pem), bytes)
            ),
            "wrong key" => _attacker.Sign(Claims()),
            "wrong key that the header contains" => _attacker.Sign(
                Claims(),
                new { alg = "ES256", jwk = _attacker.Jwk() }
            ),
            "expired within the clock skew" => SignedWith("exp", Now - 59),
            "expired" => SignedWith("exp", Now - 61),
            "expiry that is not a number" => SignedWith("exp", "never"),
            "not yet valid within the clock skew" => SignedWith("nbf", Now + 59),
            "not yet valid" => SignedWith("nbf", Now + 61),
            "wrong issuer" => SignedWith("iss", "https://issuer.example/other"),
            "one right audience among others" => SignedWith("aud", new List<string> { "other", "aud2" }),
            "wrong audience" => SignedWith("aud", "other"),
            "no audience" => SignedWith("aud", null),
            _ => throw new ArgumentOutOfRangeException(nameof(description)),
        };

    /// <param name="value">Null removes the claim.</param>
    private string SignedWith(string claim, object? value)
    {
        var claims = Claims();
        claims.Remove(claim);
        if (value is not null)
        {
            claims[claim] = value;
        }

        return _provider.Sign(claims);
    }

    private static string ReplaceWithSignature(string token, string other) =>
        token[..token.LastIndexOf('.')] + other[other.LastIndexOf('.')..];

    private static Dictionary<string, object> Claims() =>
        new()
        {
            ["iss"] = Issuer,
            ["aud"] = "aud1",
            ["nbf"] = Now - 3600,
            ["exp"] = Now + 3600,
        };
}
