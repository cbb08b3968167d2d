using Praetor.Model.Acl;
using Praetor.Model.Acl.AuthMethodConfigs;
using Praetor.Model.AutoConfig;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.Server.AutoConfig;
using Praetor.Server.Tests.Running;
using Praetor.TestKit.Login;
using Xunit;
using static Praetor.Server.Tests.CA.TestCAs;

namespace Praetor.Server.Tests.AutoConfig;

/// <summary>Who gets a first certificate from a server with access control, and what comes with it.</summary>
public sealed class AutoConfigTests : IAsyncLifetime
{
    private const string Management = "11111111-2222-4333-8444-555555555555";

    private readonly TokenSigner _signer = new();
    private RunningServer _server = null!; // Set before each test.

    [Theory]
    [InlineData(
        "",
        "dc1",
        "agent/client/dc/dc1/id/a",
        "Permission denied: anonymous token lacks permission 'node:write' on \"a\""
    )]
    [InlineData(
        Management,
        "dc2",
        "agent/client/dc/dc2/id/a",
        "mismatched datacenter (client_dc='dc2' server_dc='dc1')"
    )]
    [InlineData(Management, "dc1", "ns/default/dc/dc1/svc/web", "SPIFFE ID is not an Agent ID")]
    [InlineData(Management, "dc1", "agent/server/dc/dc1", "SPIFFE ID is not an Agent ID")]
    public async Task Auto_encrypt_rejects_invalid_requests(string token, string datacenter, string path, string error)
    {
        var request = new AutoEncryptRequest
        {
            Token = token,
            Datacenter = datacenter,
            CSR = RequestFor($"spiffe://unknown/{path}").CSR,
        };
        Assert.StartsWith(
            error,
            (await _server.TryAsync(AutoConfigMethods.Sign, request)).Error?.Text,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("b", "b", "Permission denied: Failed JWT claim assertion")]
    [InlineData(
        "a.example",
        "b",
        "Spiffe ID agent name (b) of the certificate signing request is not for the correct node (a.example)"
    )]
    [InlineData("b\" or \"x\" != \"", "b", "Invalid request field. node = `b\" or \"x\" != \"`")]
    [InlineData("a.\\x65xample", "b", "Invalid request field. node = `a.\\x65xample`")]
    [InlineData("", "b", "Invalid request field. node = ``")]
    public async Task Auto_config_rejects_a_node_that_the_JWT_does_not_name(string node, string requested, string error)
    {
        var request = Request(requested);
        request.Node = node;
        Assert.Equal(error, (await _server.TryAsync(AutoConfigMethods.InitialConfiguration, request)).Error?.Text);
    }

    [Fact]
    public async Task Auto_config_rejects_a_JWT_of_another_key()
    {
        using var other = new TokenSigner();
        var request = Request("a.example");
        request.JWT = other.Sign(
            new
            {
                sub = "a.example",
                exp = uint.MaxValue,
                nbf = 1,
            }
        );
        Assert.Equal(
            RpcErrorKind.PermissionDenied,
            (await _server.TryAsync(AutoConfigMethods.InitialConfiguration, request)).Error?.Kind
        );
    }

    [Fact]
    public async Task Node_that_asks_again_gets_the_same_token_which_renews_its_certificate()
    {
        var (first, second) = (await SecretAsync(), await SecretAsync());

        var own = new AutoEncryptRequest { Token = first, CSR = Request("a.example").CSR };
        Assert.Equal(first, second);
        Assert.Equal("a.example", (await _server.CallAsync(AutoConfigMethods.Sign, own)).IssuedCert?.Agent);
        Assert.NotNull((await _server.TryAsync(AutoConfigMethods.Sign, own with { CSR = Request("b").CSR })).Error);
    }

    /// <summary>Bug: after a request for <c>B1</c>, the node <c>b1</c> got a token whose rules did not match it.</summary>
    [Fact]
    public async Task Each_spelling_of_a_node_name_gets_its_own_token()
    {
        var upper = await SecretAsync("A.example");
        var lower = await SecretAsync("a.example");

        Assert.NotEqual(upper, lower);
        Assert.Equal((upper, lower), (await SecretAsync("A.example"), await SecretAsync("a.example")));
    }

    [Fact]
    public async Task Token_that_an_operator_has_given_more_permissions_is_not_handed_out()
    {
        var first = await SecretAsync();
        var accessor = (await _server.Tokens.ResolveAsync(first, default)).Value.AccessorId;
        var changed = new AclToken
        {
            AccessorID = accessor,
            Local = true,
            Policies = [new() { Name = "global-management" }],
        };
        await _server.CallAsync(AclMethods.TokenSet, new() { Token = Management, AclToken = changed });

        Assert.NotEqual(first, await SecretAsync());
    }

    public async ValueTask InitializeAsync()
    {
        var jwt = new JwtConfig
        {
            JwtValidationPubKeys = [_signer.Pem],
            ClaimMappings = new SortedList<string, string> { ["sub"] = "name" },
        };
        _server = await RunningServer.StartAsync(
            RunningServer.Settings with
            {
                Acl = new()
                {
                    Enabled = true,
                    DefaultPolicy = "deny",
                    InitialManagement = Management,
                },
                CA = Config(),
                AllowsAutoEncrypt = true,
                AutoConfig = new AutoConfigSettings(jwt, ["value.name == \"${node}\""]),
            }
        );
        // The leader writes its first tokens before the root.
        while ((await _server.TryAsync(Model.Mesh.CAMethods.Roots, new() { MinQueryIndex = 1 })).Error is not null)
        {
            await Task.Yield();
        }
    }

    public ValueTask DisposeAsync()
    {
        _signer.Dispose();
        return _server.DisposeAsync();
    }

    private AutoConfigRequest Request(string node) =>
        new()
        {
            Node = node,
            JWT = _signer.Sign(
                new
                {
                    sub = "a.example",
                    exp = uint.MaxValue,
                    nbf = 1,
                }
            ),
            CSR = RequestFor($"spiffe://unknown/agent/client/dc/dc1/id/{node}").CSR,
        };

    private async Task<string> SecretAsync(string node = "a.example") =>
        (await _server.CallAsync(AutoConfigMethods.InitialConfiguration, Request(node))).Config.ACL.Tokens.Agent;
}
