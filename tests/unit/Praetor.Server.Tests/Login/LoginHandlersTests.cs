using System.Web;
using Praetor.Acl.Tokens;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.Server.Tests.Running;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Login;
using Xunit;
using static Praetor.Server.Tests.Login.ValidatorWorld;

namespace Praetor.Server.Tests.Login;

public sealed class LoginHandlersTests : IAsyncLifetime
{
    private const string Management = "7b0c1d52-64a1-4c0e-9d55-0f3a8c1e2b47";

    private static readonly AclAuthMethod Jwt = Method(
        "jwt",
        new { JWKSURL = "https://idp.test/keys?secret", ClaimMappings = new { sub = "user" } }
    );

    private readonly TokenSigner _signer = new();
    private readonly LogRecorder _log = new();
    private RunningServer _server = null!; // Set before each test.

    public async ValueTask InitializeAsync()
    {
        _server = await RunningServer.StartAsync(
            RunningServer.Settings with
            {
                Acl = new AclSettings { Enabled = true, InitialManagement = Management },
            },
            _log
        );
        _server.Web.Respond = _ => Json(new { keys = new[] { _signer.Jwk() } });
        Assert.Null(await SetAsync(Jwt));
    }

    [Fact]
    public async Task Each_bind_type_adds_its_permission_once()
    {
        await _server.CallAsync(
            AclMethods.RoleSet,
            new AclRoleSetRequest
            {
                Token = Management,
                Role = new() { Name = "ann" },
            }
        );
        await _server.CallAsync(
            AclMethods.PolicySet,
            new AclPolicySetRequest
            {
                Token = Management,
                Policy = new() { Name = "ann" },
            }
        );
        foreach (var type in "service service node node role role policy policy".Split())
        {
            Assert.Null(await BindAsync(type, "${value.user}"));
        }

        Assert.Null(await BindAsync("templated-policy", "builtin/service", "t-${value.user}"));
        var token = (await LoginAsync("Ann")).Value;

        Assert.Equal("ann", Assert.Single(token.ServiceIdentities!).ServiceName);
        Assert.Equal(
            new AclNodeIdentity { NodeName = "ann", Datacenter = "dc1" },
            Assert.Single(token.NodeIdentities!)
        );
        Assert.Equal("ann", Assert.Single(token.Roles!).Name);
        Assert.Equal("ann", Assert.Single(token.Policies!).Name);
        Assert.Equal("t-ann", Assert.Single(token.TemplatedPolicies!).TemplateVariables?.Name);
    }

    [Theory]
    [InlineData("role")]
    [InlineData("policy")]
    public async Task Login_is_denied_when_its_only_binding_names_a_missing_role_or_policy(string type)
    {
        Assert.Null(await BindAsync(type, "${value.user}"));
        Assert.Equal(RpcError.PermissionDenied, (await LoginAsync("ann")).Error);
    }

    [Theory]
    [InlineData("a\" { policy = \"write\" } acl = \"write")]
    [InlineData("${\"admin\"}")]
    [InlineData("\u212Aim")]
    [InlineData("")]
    public async Task A_claim_cannot_inject_into_a_name(string user)
    {
        Assert.Null(await BindAsync("service", "${value.user}"));
        Assert.StartsWith(
            "computed \"service\" bind name for bind target is invalid",
            (await LoginAsync(user)).Error?.Text,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("templated-policy", "builtin/service", null)]
    [InlineData("templated-policy", "builtin/service", "${value.other}")]
    [InlineData("templated-policy", "builtin/unknown", "web")]
    [InlineData("service", "web", "web")]
    public async Task Variables_must_fit_the_template(string type, string name, string? variable) =>
        Assert.Contains("BindVars", await BindAsync(type, name, variable), StringComparison.Ordinal);

    [Fact]
    public async Task An_auth_method_whose_provider_cannot_be_reached_is_rejected()
    {
        _server.Web.Respond = static _ => throw new IOException("Connection refused");
        Assert.Equal(
            "Invalid Auth Method: error checking JWKSURL: idp.test/keys: Connection refused",
            await SetAsync(Jwt)
        );
    }

    [Fact]
    public async Task Login_fails_with_a_temporary_code_while_the_provider_cannot_be_reached()
    {
        _server.Web.Respond = static _ => throw new IOException("Connection refused");

        Assert.Equal(RpcErrorCode.NotReady, (await LoginAsync("ann")).Error?.Code);
    }

    [Fact]
    public async Task A_login_fails_if_its_auth_method_changes_while_the_provider_is_asked()
    {
        using var other = new TokenSigner();
        var responded = new TaskCompletionSource();
        Assert.Null(await BindAsync("service", "web"));
        _server.Web.Released = responded.Task;
        var login = LoginAsync("ann");

        Assert.Null(await SetAsync(Method("jwt", new { JWTValidationPubKeys = other.Pem })));
        responded.SetResult();

        Assert.Equal("the auth method was changed during the login; try again", (await login).Error?.Text);
        Assert.StartsWith("no known key", (await LoginAsync("ann")).Error?.Text, StringComparison.Ordinal);
    }

    /// <summary>Bug: the description of one token could take 1.5 MB, in the state and in the cache of tokens.</summary>
    [Fact]
    public async Task Metadata_that_is_long_as_JSON_is_rejected()
    {
        Assert.Null(await SetAsync(Jwt));

        var login = await LoginAsync("ann", new() { ["a"] = new string('<', 200) });

        Assert.StartsWith("Meta makes the token's description longer", login.Error?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_oversized_bearer_token_is_rejected() =>
        Assert.StartsWith(
            "Invalid Login request: longer",
            (await LoginAsync(new string('a', 128 * 1024))).Error?.Text,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task OIDC_login_is_denied_without_a_binding_rule_and_logs_the_subject_on_success()
    {
        const string Url = "https://idp.test";
        var nonce = "";
        // One response serves as metadata, key set and token response.
        _server.Web.Respond = _ =>
            Json(
                new
                {
                    issuer = Url,
                    jwks_uri = Url,
                    authorization_endpoint = Url,
                    token_endpoint = Url,
                    keys = new[] { _signer.Jwk() },
                    id_token = _signer.Sign(
                        With(new { iss = Url, nonce }, "'aud':'c','sub':'ada','iat':1,'exp':4294967295")
                    ),
                }
            );
        var config = With(
            new { OIDCDiscoveryURL = Url, AllowedRedirectURIs = new[] { Url } },
            "'OIDCClientID':'c','OIDCClientSecret':'s'"
        );
        Assert.Null(await SetAsync(Method("oidc", config) with { Name = "sso" }));

        var denial = (await SignInAsync()).Error;
        Assert.Equal(RpcErrorKind.PermissionDenied, denial?.Kind);
        Assert.StartsWith("Permission denied: no binding rule", denial?.Text, StringComparison.Ordinal);

        Assert.Null(await BindAsync("service", "web", method: "sso"));
        var expected = $"OIDC login: method=sso subject=ada accessorID={(await SignInAsync()).Value.AccessorID}";
        Assert.Contains(_log.Lines, line => line.Text == expected);

        async Task<RpcResult<AclToken>> SignInAsync()
        {
            var begin = new OidcAuthUrlParameters { AuthMethod = "sso", RedirectUri = Url };
            var reply = await _server.CallAsync(AclMethods.OidcAuthUrl, new() { Auth = begin });
            var query = HttpUtility.ParseQueryString(new Uri(reply.AuthUrl).Query);
            nonce = query["nonce"];
            var callback = new OidcCallbackParameters
            {
                AuthMethod = "sso",
                State = query["state"]!,
                Code = "code",
            };
            return await _server.TryAsync(AclMethods.OidcCallback, new() { Auth = callback }, Cancel);
        }
    }

    [Fact]
    public async Task TokenNameFormat_is_accepted_with_a_warning_and_is_not_stored()
    {
        var request = new AclAuthMethodSetRequest
        {
            Token = Management,
            AuthMethod = Jwt with { TokenNameFormat = "${auth_method_name}" },
        };

        var stored = await _server.CallAsync(AclMethods.AuthMethodSet, request);

        Assert.Equal("", stored.TokenNameFormat);
        Assert.Contains(_log.Lines, static it => it.Text.Contains("TokenNameFormat", StringComparison.Ordinal));
    }

    public ValueTask DisposeAsync()
    {
        _signer.Dispose();
        _log.Dispose();
        return _server.DisposeAsync();
    }

    private async Task<string?> SetAsync(AclAuthMethod method) =>
        (
            await _server.TryAsync(
                AclMethods.AuthMethodSet,
                new AclAuthMethodSetRequest { Token = Management, AuthMethod = method },
                Cancel
            )
        )
            .Error
            ?.Text;

    private async Task<string?> BindAsync(string type, string name, string? variable = null, string? method = null)
    {
        var rule = new AclBindingRule
        {
            AuthMethod = method ?? Jwt.Name,
            BindType = type,
            BindName = name,
            BindVars = variable is null ? null : new() { Name = variable },
        };
        return (
            await _server.TryAsync(
                AclMethods.BindingRuleSet,
                new AclBindingRuleSetRequest { Token = Management, BindingRule = rule },
                Cancel
            )
        )
            .Error
            ?.Text;
    }

    private async Task<RpcResult<AclToken>> LoginAsync(string sub, SortedList<string, string>? meta = null)
    {
        var login = new AclLoginParameters
        {
            AuthMethod = Jwt.Name,
            Meta = meta,
            BearerToken = _signer.Sign(
                new
                {
                    sub,
                    iat = 1,
                    exp = uint.MaxValue,
                }
            ),
        };
        return await _server.TryAsync(AclMethods.Login, new AclLoginRequest { Auth = login }, Cancel);
    }
}
