using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Network;
using Praetor.Server.Acl.Login;
using Praetor.Server.Acl.Login.Jwt;
using Praetor.TestKit.Login;
using Xunit;
using static Praetor.Server.Tests.Login.ValidatorWorld;

namespace Praetor.Server.Tests.Login;

public sealed class JwtValidatorTests : IDisposable
{
    private static readonly object Claims = new { iat = Now, exp = Now + 3600 };

    private readonly ValidatorWorld _world = new();
    private readonly TokenSigner _signer = new();
    private readonly TokenSigner _other = new();

    public static TheoryData<string> Algorithms => [.. SignedToken.Algorithms];

    [Theory]
    [MemberData(nameof(Algorithms))]
    public async Task Each_algorithm_verifies_with_configured_and_published_keys_and_detects_changed_claims(
        string algorithm
    )
    {
        using var signer = new TokenSigner(algorithm);
        var token = signer.Sign(Claims);
        var changed = TokenSigner.Token(
            new { alg = algorithm },
            With(Claims, "'sub':'admin'"),
            _ => Base64Url.DecodeFromChars(token.Split('.')[2])
        );
        foreach (
            var validator in new[] { Configured(signer), Published(_other.Jwk(), new { kty = "OKP" }, signer.Jwk()) }
        )
        {
            await validator.ValidateAsync(token, Cancel);
            await RejectsSignatureAsync(validator, changed);
        }
    }

    [Theory]
    [InlineData("none")]
    [InlineData("nOnE")]
    [InlineData("")]
    [InlineData("ES256")]
    public Task Alg_none_and_a_stripped_signature_are_rejected(string alg) =>
        RejectsSignatureAsync(Configured(_signer), TokenSigner.Token(new { alg }, Claims, static _ => []));

    [Fact]
    public async Task CVE_2015_9235_the_public_key_is_no_hmac_secret()
    {
        var secret = Encoding.ASCII.GetBytes(_signer.Pem);
        var token = TokenSigner.Token(new { alg = "HS256" }, Claims, bytes => HMACSHA256.HashData(secret, bytes));
        await RejectsSignatureAsync(Configured(_signer), token);
        await RejectsSignatureAsync(Published(new { kty = "oct", k = Base64Url.EncodeToString(secret) }), token);
    }

    [Fact]
    public Task CVE_2022_21449_a_signature_of_zeros_is_rejected() =>
        RejectsSignatureAsync(
            Configured(_signer),
            TokenSigner.Token(new { alg = "ES256" }, Claims, static _ => new byte[64])
        );

    [Fact]
    public async Task CVE_2018_0114_keys_and_their_urls_in_the_header_are_not_used()
    {
        var header = new
        {
            alg = "ES256",
            jwk = _other.Jwk(),
            jku = "https://evil.test",
            x5u = "https://evil.test",
            kid = "../x",
        };
        await RejectsSignatureAsync(Published(_signer.Jwk()), _other.Sign(Claims, header));
        Assert.All(
            _world.Web.Requests,
            static request => Assert.Equal("https://idp.test/keys", request.Url.AbsoluteUri)
        );
    }

    [Fact]
    public Task A_critical_header_extension_is_rejected() =>
        EndsAsync(
            "critical",
            () =>
                Configured(_signer)
                    .ValidateAsync(_signer.Sign(Claims, With(new { alg = "ES256" }, "'crit':['b64']")), Cancel)
        );

    [Fact]
    public Task A_key_for_encryption_verifies_nothing() =>
        RejectsSignatureAsync(Published(_signer.Jwk("enc")), _signer.Sign(Claims));

    [Theory]
    [InlineData("", "'exp':940", null)]
    [InlineData("", "'exp':939", "(exp)")]
    [InlineData("", "'nbf':1060", null)]
    [InlineData("", "'nbf':1061", "(nbf)")]
    [InlineData("", "'iat':790", null)]
    [InlineData("", "'iat':789", "(exp)")]
    [InlineData("", "'exp':1210", null)]
    [InlineData("", "'exp':1211", "(nbf)")]
    [InlineData("", "'nbf':1,'iat':1061", "(iat)")]
    [InlineData("", "", "no issue time")]
    [InlineData("", "'iat':1000,'exp':'1'", "must be numbers")]
    [InlineData("'ClockSkewLeeway':-1", "'exp':999", "(exp)")]
    [InlineData("'ExpirationLeeway':900e9", "'iat':100", null)]
    [InlineData("'NotBeforeLeeway':900e9", "'exp':1900", null)]
    [InlineData("'BoundIssuer':'a'", "'iat':1000", "(iss)")]
    [InlineData("'BoundAudiences':['a']", "'iat':1000", "any bound audience")]
    [InlineData("'BoundAudiences':['a']", "'iat':1000,'aud':['b','a']", null)]
    [InlineData("", "'iat':1000,'aud':'a'", "no audiences are bound")]
    [InlineData("'JWTSupportedAlgs':['RS256']", "'iat':1000", ClaimRules.BadSignature)]
    [InlineData("'ClaimMappings':{'id':'id'}", "'iat':1000,'id':{}", "error converting claim 'id'")]
    [InlineData("'ClaimMappings':{'id':'id'}", "'iat':1000,'id':9007199254740993", "error converting claim 'id'")]
    [InlineData("'ClaimMappings':{'a':'x','b':'x'}", "'iat':1000", "multiple mappings for key \"x\"")]
    [InlineData("'JWTSupportedAlgs':['HS256']", "'iat':1000", "Invalid supported algorithm: HS256")]
    [InlineData("'bound_issuer':'a'", "'iat':1000", "invalid keys: bound_issuer")]
    public Task Claims_are_checked_as_configured(string config, string claims, string? rejection) =>
        EndsAsync(
            rejection,
            () => Configured(_signer, config).ValidateAsync(_signer.Sign(With(new { }, claims)), Cancel)
        );

    [Fact]
    public async Task Claims_are_mapped_by_name_and_by_pointer()
    {
        var validator = Configured(
            _signer,
            "'ClaimMappings':{'/a~1b/1':'n','ok':'ok','absent':'x'},'ListClaimMappings':{'a/b':'all','ok':'one'}"
        );
        var identity = await validator.ValidateAsync(_signer.Sign(With(Claims, "'a/b':['p',7],'ok':true")), Cancel);

        Assert.Equal([("value.n", "7"), ("value.ok", "true"), ("value.x", "")], identity.Variables);
        Assert.True(identity.Matches("p in list.all and true in list.one and value.n == 7", out _));
        Assert.False(identity.Matches("q in list.all", out _));
        Assert.False(identity.Matches("unknown != 1", out _));
    }

    [Theory]
    [InlineData("x in value or x in list", false)]
    [InlineData("x not in value and x not in list", true)]
    [InlineData("blank in value and value.blank matches `.*`", true)]
    [InlineData("value.x matches `admin` or value.x matches `.*`", false)]
    [InlineData("value.unmapped matches `admin`", false)]
    [InlineData("value.x != `` or value.x not matches `^$` or a in list.x", false)]
    [InlineData("value.x == `` and list.x is empty", true)]
    public async Task Missing_claim_is_absent_for_selectors_and_compares_as_empty(string selector, bool matches)
    {
        var validator = Configured(_signer, "'ClaimMappings':{'x':'x','blank':'blank'},'ListClaimMappings':{'x':'x'}");
        var identity = await validator.ValidateAsync(_signer.Sign(With(Claims, "'blank':''")), Cancel);

        Assert.Equal(matches, identity.Matches(selector, out var fault));
        Assert.Null(fault);
    }

    [Fact]
    public async Task A_new_key_is_fetched_at_once_and_a_withdrawn_one_expires()
    {
        var validator = Published(_signer.Jwk());
        await validator.ValidateAsync(_signer.Sign(Claims), Cancel);
        Publish(_signer.Jwk(), _other.Jwk());
        await validator.ValidateAsync(_other.Sign(Claims), Cancel);
        Publish(_other.Jwk());
        await validator.ValidateAsync(_signer.Sign(Claims), Cancel);

        _world.Clock.Advance(TimeSpan.FromMinutes(5));
        await RejectsSignatureAsync(validator, _signer.Sign(Claims));
    }

    [Fact]
    public async Task Forged_tokens_cause_a_bounded_number_of_fetches()
    {
        var validator = Published(_signer.Jwk());
        for (var attempt = 0; attempt < 20; attempt++)
        {
            await RejectsSignatureAsync(validator, _other.Sign(Claims));
        }

        Assert.Equal(3, _world.Web.Requests.Count);
        Publish(_other.Jwk());
        _world.Clock.Advance(TimeSpan.FromSeconds(10));
        await validator.ValidateAsync(_other.Sign(Claims), Cancel);
    }

    [Fact]
    public async Task Concurrent_logins_share_a_fetch_and_its_keys_outlast_an_outage()
    {
        var (validator, responded) = (Published(_signer.Jwk()), new TaskCompletionSource());
        _world.Web.Released = responded.Task;
        var logins = Enumerable.Range(0, 5).Select(_ => validator.ValidateAsync(_signer.Sign(Claims), Cancel)).ToList();
        responded.SetResult();
        await Task.WhenAll(logins);
        Assert.Single(_world.Web.Requests);

        _world.Web.Respond = static _ => new WebReply(503, []);
        _world.Clock.Advance(TimeSpan.FromMinutes(30));
        await validator.ValidateAsync(_signer.Sign(Claims), Cancel);
        Assert.Equal(2, _world.Web.Requests.Count);
    }

    [Theory]
    [InlineData("", "https://idp.test", null)]
    [InlineData("", "https://other.test", "(iss)")]
    [InlineData("'issuer':'https://other.test'", "https://idp.test", "issuer did not match")]
    [InlineData("'jwks_uri':'http://idp.test/keys'", "https://idp.test", "does not use HTTPS")]
    [InlineData("'jwks_uri':'file:///keys'", "https://idp.test", "not an HTTP")]
    public Task Discovery_ties_keys_and_tokens_to_the_issuer(string metadata, string iss, string? rejection)
    {
        _world.Web.Respond = request =>
            request.Url.AbsolutePath == "/.well-known/openid-configuration"
                ? Json(With(new { issuer = "https://idp.test", jwks_uri = "https://idp.test/keys" }, metadata))
                : Json(new { keys = new[] { _signer.Jwk() } });
        var validator = _world.Validator("jwt", new { OIDCDiscoveryURL = "https://idp.test" });
        return EndsAsync(rejection, () => validator.ValidateAsync(_signer.Sign(new { iat = Now, iss }), Cancel));
    }

    [Fact]
    public async Task During_a_provider_outage_only_one_login_per_minute_waits_for_a_key_fetch()
    {
        var (validator, token) = (await FailingAsync(), _signer.Sign(Claims));
        var responded = new TaskCompletionSource();
        _world.Web.Released = responded.Task;
        Assert.True(validator.ValidateAsync(token, Cancel).IsCompletedSuccessfully);

        _world.Clock.Advance(TimeSpan.FromMinutes(1));
        var retry = validator.ValidateAsync(token, Cancel);
        Assert.True(validator.ValidateAsync(token, Cancel).IsCompletedSuccessfully);

        Publish(_other.Jwk());
        responded.SetResult();
        await EndsAsync(ClaimRules.BadSignature, () => retry);
    }

    [Fact]
    public async Task A_failing_provider_is_logged_once_a_minute_with_the_age_of_its_keys()
    {
        var validator = await FailingAsync();
        await RejectsSignatureAsync(validator, _other.Sign(Claims));
        Assert.Contains("age=5m error=idp.test/keys", Assert.Single(_world.Log.Lines).Text, StringComparison.Ordinal);

        _world.Clock.Advance(TimeSpan.FromMinutes(1));
        await RejectsSignatureAsync(validator, _other.Sign(Claims));
        Assert.Equal(2, _world.Log.Lines.Count);
    }

    [Theory]
    [InlineData("'n':''")]
    [InlineData("'n':'not base64'")]
    public Task A_malformed_key_of_a_set_is_skipped(string fault) =>
        Published(With(new { kty = "RSA", e = "AQAB" }, fault), _signer.Jwk())
            .ValidateAsync(_signer.Sign(Claims), Cancel);

    public void Dispose()
    {
        _signer.Dispose();
        _other.Dispose();
    }

    private IValidator Configured(TokenSigner signer, string config = "") =>
        _world.Validator("jwt", With(new { JWTValidationPubKeys = new[] { signer.Pem } }, config));

    private IValidator Published(params object[] keys)
    {
        Publish(keys);
        return _world.Validator("jwt", new { JWKSURL = "https://idp.test/keys" });
    }

    /// <summary>A validator that has just failed to replace its old keys.</summary>
    private async Task<IValidator> FailingAsync()
    {
        var validator = Published(_signer.Jwk());
        await validator.ValidateAsync(_signer.Sign(Claims), Cancel);
        _world.Web.Respond = static _ => new WebReply(503, []);
        _world.Clock.Advance(TimeSpan.FromMinutes(5));
        await validator.ValidateAsync(_signer.Sign(Claims), Cancel);
        return validator;
    }

    private void Publish(params object[] keys) => _world.Web.Respond = _ => Json(new { keys });

    private static Task RejectsSignatureAsync(IValidator validator, string token) =>
        EndsAsync(ClaimRules.BadSignature, () => validator.ValidateAsync(token, Cancel));
}
