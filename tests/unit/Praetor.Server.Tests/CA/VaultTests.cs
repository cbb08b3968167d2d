using Praetor.Foundation.Network;
using Praetor.Foundation.Storage;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Tests.Running;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Signing;
using Praetor.TestKit.Simulation;
using Xunit;
using static Praetor.Server.Tests.CA.TestCAs;

namespace Praetor.Server.Tests.CA;

/// <summary>One server that begins with the built-in provider, and a simulated Vault, in simulated time.</summary>
public sealed class VaultTests : IDisposable
{
    private static readonly (string, object?) Token = ("Token", SimulatedVault.RootToken);

    private readonly SimWorld _world = new(1);
    private readonly LogRecorder _log = new();
    private readonly SimulatedVault _vault;

    public VaultTests() => _vault = new SimulatedVault(Issuer, _world);

    [Fact]
    public void Leaf_certificates_are_valid_under_the_old_root_after_a_change_to_Vault_and_back() =>
        Run(async server =>
        {
            foreach (var next in new[] { Vault(Token), Config() })
            {
                var old = await ActiveAsync(server);
                await server.CallAsync(CAMethods.ConfigurationSet, Set(next));
                var (active, leaf) = (await ActiveAsync(server), (await SignAsync(server)).Value);
                Assert.Null(Validate(leaf, old) ?? Validate(leaf, active));
                Assert.NotEqual(old.ID, active.ID);
            }

            Assert.Equal(["root"], _vault.Mounts);
        });

    [Fact]
    public void Leaf_certificate_that_Vault_signs_during_a_rotation_is_signed_again_under_the_new_root() =>
        Run(async server =>
        {
            await ChangeAsync(server, Vault(Token));
            var request = RequestFor("spiffe://unknown/agent/client/dc/dc1/id/a");
            // The leader has looked at Vault by then, so only the signing is held.
            await PassAsync(minutes: 0.1);
            var held = new TaskCompletionSource();
            server.Web.Released = held.Task;
            var signing = server.CallAsync(CAMethods.Sign, request);
            await PassAsync(minutes: 0.1);
            server.Web.Released = Task.CompletedTask;

            var root = await ChangeAsync(server, Vault(Token, ("RootPKIPath", "next")));
            held.SetResult();

            Assert.Null(Validate(await signing, root));
        });

    /// <summary>Bug: the CA accepted such a root certificate, and could then sign no leaf certificate.</summary>
    [Fact]
    public void Root_certificate_that_expires_before_a_leaf_certificate_is_rejected() =>
        Run(async server =>
        {
            _vault.LifetimeMax = TimeSpan.FromHours(71);
            var rejected = await server.TryAsync(CAMethods.ConfigurationSet, Set(Vault(Token, ("LeafCertTTL", "72h"))));
            Assert.Contains("expires within LeafCertTTL", rejected.Error?.Text, StringComparison.Ordinal);
        });

    [Theory]
    [InlineData(32, true)]
    [InlineData(4000, false)]
    public void Root_certificate_that_Vault_has_shortened_is_logged(int daysMax, bool isLogged) =>
        Run(async server =>
        {
            _vault.LifetimeMax = TimeSpan.FromDays(daysMax);
            await ChangeAsync(server, Vault(Token));
            Assert.Equal(
                isLogged,
                _log.Lines.Any(static it => it.Text.Contains("max_lease_ttl", StringComparison.Ordinal))
            );
        });

    /// <summary>Bug: the error was Vault's "trailing PEM data", which names no remedy.</summary>
    [Fact]
    public void Rotation_to_a_mount_under_an_external_CA_names_the_remedy() =>
        Run(async server =>
        {
            _vault.ChainAbove = (await ChangeAsync(server, Vault(Token))).RootCert;
            var rejected = await server.TryAsync(
                CAMethods.ConfigurationSet,
                Set(Vault(Token, ("RootPKIPath", "next")))
            );
            Assert.Contains("only a self-signed root certificate", rejected.Error?.Text, StringComparison.Ordinal);
        });

    [Fact]
    public void Unrelated_change_keeps_the_intermediate_certificate() =>
        Run(async server =>
        {
            var before = await ChangeAsync(server, Vault(Token));
            var after = await ChangeAsync(server, Vault(Token, ("LeafCertTTL", "2h")));
            Assert.Equal(before.ModifyIndex, after.ModifyIndex);
        });

    [Fact]
    public void Intermediate_is_renewed_after_half_its_life_and_the_cross_signed_root_stays() =>
        Run(async server =>
        {
            var old = await ActiveAsync(server);
            var first = await ChangeAsync(server, Vault(Token, ("IntermediateCertTTL", "10m"), ("SkipValidate", true)));
            await PassAsync(minutes: 4);
            Assert.Equal(first.SigningKeyID, (await ActiveAsync(server)).SigningKeyID);

            await PassAsync(minutes: 3);
            Assert.NotEqual(first.SigningKeyID, (await ActiveAsync(server)).SigningKeyID);
            Assert.Null(Validate((await SignAsync(server)).Value, old));
        });

    [Fact]
    public void Replaced_root_is_dropped_after_two_lifetimes_of_a_leaf_certificate() =>
        Run(async server =>
        {
            await ChangeAsync(server, Config(("PrivateKeyBits", 384L), ("LeafCertTTL", "40m"), ("SkipValidate", true)));
            foreach (var count in (int[])[2, 1])
            {
                await PassAsync(minutes: 61);
                Assert.Equal(count, (await server.CallAsync(CAMethods.Roots, new DCSpecificRequest())).Roots?.Count);
            }
        });

    [Fact]
    public void Lost_intermediate_is_replaced_automatically_but_a_lost_root_needs_a_forced_rotation() =>
        Run(async server =>
        {
            var root = await ChangeAsync(server, Vault(Token));
            _vault.Lose("leaves");
            await PassAsync(minutes: 2);
            Assert.Null(Validate((await SignAsync(server)).Value, root));

            _vault.Lose("root");
            await PassAsync(minutes: 2);
            var rejected = await server.TryAsync(CAMethods.ConfigurationSet, Set(Vault(Token)));
            Assert.StartsWith("Vault cannot cross-sign", rejected.Error?.Text, StringComparison.Ordinal);
            Assert.Equal(root.ID, (await ActiveAsync(server)).ID);
            Assert.NotEqual(
                root.ID,
                (await ChangeAsync(server, Vault(Token) with { ForceWithoutCrossSigning = true })).ID
            );
        });

    [Fact]
    public void Leaf_certificate_is_rejected_if_Vault_signs_names_other_than_the_validated_names() =>
        Run(async server =>
        {
            var root = await ChangeAsync(server, Vault(Token));
            var request = RequestFor("spiffe://unknown/agent/client/dc/dc1/id/a");
            var leaf = await server.CallAsync(CAMethods.Sign, request);
            Assert.Contains(
                root.ExternalTrustDomain,
                Issuer.GetDetails(leaf.CertPEM).Names.Uris[0],
                StringComparison.Ordinal
            );

            _vault.CopiesNames = true;
            Assert.Contains(
                "differ from the requested names",
                (await server.TryAsync(CAMethods.Sign, request)).Error?.Text,
                StringComparison.Ordinal
            );
        });

    [Fact]
    public void Token_is_renewed_and_replaced_before_it_ends() =>
        Run(async server =>
        {
            await ChangeAsync(server, Vault(Method("userpass", ("username", "u"), ("password", "p"))));
            await PassAsync(minutes: 15);
            Assert.Null((await SignAsync(server)).Error);
            Assert.Equal((0, 2), (_vault.Rejections, _vault.Logins.Count));
            Assert.Equal("""auth/userpass/login/u {"password":"p","username":"u"}""", _vault.Logins[0]);
        });

    [Fact]
    public void Error_does_not_contain_the_token() =>
        Run(async server =>
            Assert.Equal(
                "Vault request failed: GET /v1/leaves/ca/pem with status 403: permission denied to <token>",
                (await server.TryAsync(CAMethods.ConfigurationSet, Set(Vault(("Token", "s3cret"))))).Error?.Text
            )
        );

    [Theory]
    [InlineData("kubernetes")]
    [InlineData("gcp")]
    [InlineData("aws")]
    public void Vault_config_set_through_the_API_cannot_use_the_credentials_of_the_host(string type) =>
        Run(async server =>
        {
            var rejected = await server.TryAsync(CAMethods.ConfigurationSet, Set(Vault(Method(type, ("role", "r")))));
            Assert.Contains("connect.ca_config", rejected.Error?.Text, StringComparison.Ordinal);
            Assert.Empty(server.Web.Requests);
        });

    [Theory]
    [InlineData("gcp", """auth/gcp/login {"jwt":"of-google","role":"r"}""")]
    [InlineData(
        "azure",
        """auth/azure/login {"jwt":"of-azure","resource_group_name":"g","role":"r","subscription_id":"s","vm_name":"vm","vmss_name":""}"""
    )]
    public void Vault_login_uses_the_cloud_identity_if_the_server_config_file_allows_it(string type, string login)
    {
        var vault = Vault(Method(type, ("role", "r"), ("resource", "https://vault")));
        Run(
            async server =>
            {
                await ChangeAsync(server, vault);
                Assert.Equal([login], _vault.Logins);
            },
            vault with
            {
                Provider = "consul",
            }
        );
    }

    public void Dispose() => _log.Dispose();

    private static CAConfiguration Vault(params (string, object?)[] settings) =>
        Config([
            .. settings.UnionBy(
                [("Address", "http://vault:8200"), ("RootPKIPath", "root"), ("IntermediatePKIPath", "leaves/")],
                static it => it.Item1
            ),
        ]) with
        {
            Provider = "vault",
        };

    private static (string, object?) Method(string type, params (string Key, object? Value)[] parameters) =>
        ("AuthMethod", new Dictionary<string, object?> { ["Type"] = type, ["Params"] = parameters.ToDictionary() });

    private static async Task<CARoot> ChangeAsync(RunningServer server, CAConfiguration next)
    {
        await server.CallAsync(CAMethods.ConfigurationSet, Set(next));
        return await ActiveAsync(server);
    }

    private Task PassAsync(double minutes) => Task.Delay(TimeSpan.FromMinutes(minutes), _world);

    private WebReply Respond(WebCall call) =>
        call.Url.Host switch
        {
            "metadata.google.internal" => new(200, [.. "of-google"u8]),
            "169.254.169.254" => new(
                200,
                [
                    .. """{"access_token":"of-azure","compute":{"name":"vm","resourceGroupName":"g","subscriptionId":"s"}}"""u8,
                ]
            ),
            _ => _vault.Respond(call),
        };

    private void Run(Func<RunningServer, Task> test, CAConfiguration? ofFiles = null) =>
        _world.Run(
            async () =>
            {
                var settings = RunningServer.Settings with
                {
                    CA = ofFiles ?? Config(),
                    CoordinatePeriod = TimeSpan.FromHours(1),
                };
                await using var server = await RunningServer.StartAsync(_world, new MemoryDisk(), settings, _log);
                server.Web.Respond = Respond;
                await server.AwaitFirstRoundAsync();
                await test(server);
            },
            TimeSpan.FromDays(1)
        );
}
