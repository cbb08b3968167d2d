using System.Collections.Specialized;
using System.Web;
using Praetor.Foundation.Network;
using Praetor.Model.Acl;
using Praetor.Server.Acl.Login;
using Praetor.Server.Acl.Login.Jwt;
using Praetor.Server.Acl.Login.Oidc;
using Praetor.TestKit.Login;
using Xunit;
using static Praetor.Server.Tests.Login.ValidatorWorld;

namespace Praetor.Server.Tests.Login;

/// <summary>What a correct provider never does. The end-to-end tests use a real one.</summary>
public sealed class OidcValidatorTests : IDisposable
{
    private const string Issuer = "https://idp.test";
    private const string Redirect = "https://console.test/callback";
    private const string UnknownState = "Expired or missing OAuth state";

    private readonly ValidatorWorld _world = new();
    private readonly TokenSigner _signer = new();
    private readonly OidcValidator _validator;
    private string _metadata = "";
    private string _idToken = "";
    private WebReply _user = Json(
        new
        {
            sub = "ann",
            team = "unsigned",
            mail = "a@b",
        }
    );

    public OidcValidatorTests()
    {
        var config = new
        {
            OIDCDiscoveryURL = Issuer,
            OIDCClientID = "client",
            OIDCClientSecret = "s&t",
            AllowedRedirectURIs = new[] { Redirect },
        };
        _validator = (OidcValidator)
            _world.Validator("oidc", With(config, "'ClaimMappings':{'team':'team','mail':'mail'}"));
        var metadata = new
        {
            issuer = Issuer,
            jwks_uri = $"{Issuer}/keys",
            authorization_endpoint = $"{Issuer}/auth?tenant=1",
            token_endpoint = $"{Issuer}/token",
            userinfo_endpoint = $"{Issuer}/user",
        };
        _world.Web.Respond = request =>
            request.Url.AbsolutePath switch
            {
                "/keys" => Json(new { keys = new[] { _signer.Jwk() } }),
                "/token" => Json(new { id_token = _idToken, access_token = "access" }),
                "/user" => _user,
                _ => Json(With(metadata, _metadata)),
            };
    }

    [Fact]
    public async Task User_info_adds_claims_without_replacing_any_and_a_state_is_used_only_once()
    {
        var login = await BeginAsync();
        Assert.Equal([("value.mail", "a@b"), ("value.team", "signed")], (await FinishAsync(login)).Variables);
        await EndsAsync(UnknownState, () => FinishAsync(login));
    }

    [Theory]
    [InlineData("'nonce':'of another login'", "nonce")]
    [InlineData("'nonce':null", "nonce")]
    [InlineData("'aud':'other'", "audience")]
    [InlineData("'aud':['client','other'],'azp':'other'", "another client")]
    [InlineData("'iss':'https://other.test'", "(iss)")]
    [InlineData("'exp':1", "(exp)")]
    [InlineData("'sub':null", "no subject")]
    [InlineData("'sub':'bob'", "differs from the subject")]
    public Task An_id_token_that_is_not_for_this_login_is_rejected(string claims, string rejection) =>
        EndsAsync(rejection, async () => await FinishAsync(await BeginAsync(), claims));

    [Fact]
    public async Task An_id_token_of_another_key_is_rejected()
    {
        using var other = new TokenSigner();
        await EndsAsync(ClaimRules.BadSignature, async () => await FinishAsync(await BeginAsync(), signer: other));
    }

    [Fact]
    public Task A_stolen_redirect_is_useless_without_the_client_nonce() =>
        EndsAsync("ClientNonce", async () => await FinishAsync(await BeginAsync(clientNonce: "secret")));

    [Theory]
    [InlineData("")]
    [InlineData(Redirect + "/../open")]
    [InlineData(Redirect + "?next=evil")]
    [InlineData("https://console.test@evil.test/callback")]
    public Task Only_the_exact_redirect_uri_is_allowed(string uri) =>
        EndsAsync($"unauthorized redirect_uri: {uri} is not in the AllowedRedirectURIs", () => BeginAsync(uri));

    [Fact]
    public Task Script_URL_is_rejected_as_an_authorization_endpoint()
    {
        _metadata = "'authorization_endpoint':'javascript:alert(1)'";
        return EndsAsync("not an HTTP", () => BeginAsync());
    }

    [Fact]
    public Task A_login_fails_without_the_user_information()
    {
        _user = new WebReply(500, []);
        return EndsAsync("idp.test/user returned status 500", async () => await FinishAsync(await BeginAsync()));
    }

    [Fact]
    public async Task Client_secret_is_sent_in_the_form_body_if_the_provider_requires_it()
    {
        _metadata = "'token_endpoint_auth_methods_supported':['client_secret_post']";
        await FinishAsync(await BeginAsync());
        Assert.EndsWith(
            "&client_id=client&client_secret=s%26t",
            _world.Web.Requests.Single(static it => it.Body is not null).Body,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Pending_logins_are_bounded_in_number_age_and_size()
    {
        List<NameValueCollection> logins = [];
        while (logins.Count <= PendingLogins.CountMax)
        {
            logins.Add(await BeginAsync());
        }

        await EndsAsync(UnknownState, () => FinishAsync(logins[0]));
        await FinishAsync(logins[1]);
        _world.Clock.Advance(TimeSpan.FromMinutes(10));
        await EndsAsync(UnknownState, () => FinishAsync(logins[^1]));
        await EndsAsync("1024 characters", () => BeginAsync(clientNonce: new string('x', 1025)));
    }

    public void Dispose() => _signer.Dispose();

    private async Task<NameValueCollection> BeginAsync(string redirect = Redirect, string clientNonce = "")
    {
        var url = await _validator.BeginAsync(
            new OidcAuthUrlParameters { RedirectUri = redirect, ClientNonce = clientNonce },
            Cancel
        );
        Assert.StartsWith($"{Issuer}/auth?tenant=1&", url, StringComparison.Ordinal);
        return HttpUtility.ParseQueryString(new Uri(url).Query);
    }

    private async Task<LoginIdentity> FinishAsync(
        NameValueCollection login,
        string claims = "",
        TokenSigner? signer = null
    )
    {
        _idToken = (signer ?? _signer).Sign(
            With(
                new
                {
                    iss = Issuer,
                    aud = "client",
                    sub = "ann",
                    iat = Now,
                    nonce = login["nonce"],
                    team = "signed",
                },
                claims
            )
        );
        return (
            await _validator.FinishAsync(new OidcCallbackParameters { State = login["state"]!, Code = "code" }, Cancel)
        ).Identity;
    }
}
