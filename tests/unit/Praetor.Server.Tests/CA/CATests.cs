using System.IO.Compression;
using Praetor.Model.Chains;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;
using Praetor.Server.CA;
using Praetor.Server.Tests.Running;
using Xunit;
using static Praetor.Server.Tests.CA.TestCAs;

namespace Praetor.Server.Tests.CA;

/// <summary>The certificate authority of one server, with real keys and certificates.</summary>
public sealed class CATests
{
    [Fact]
    public async Task Methods_are_rejected_while_the_mesh_is_off()
    {
        await using var server = await RunningServer.StartAsync();
        Assert.Equal(
            WellKnownErrors.MeshDisabled,
            (await server.TryAsync(CAMethods.Roots, new DCSpecificRequest())).Error?.Text
        );
    }

    [Fact]
    public async Task Leaf_certificate_after_a_rotation_is_valid_under_the_old_root_and_the_new_one()
    {
        await using var server = await StartAsync(Config());
        var old = await ActiveAsync(server);

        await server.CallAsync(
            CAMethods.ConfigurationSet,
            Set(Config(("PrivateKeyType", "rsa"), ("PrivateKeyBits", 2048.0)))
        );

        var (active, leaf) = (await ActiveAsync(server), (await SignAsync(server)).Value);
        Assert.Equal(("ec", "rsa"), (old.PrivateKeyType, active.PrivateKeyType));
        Assert.Null(Validate(leaf, old) ?? Validate(leaf, active));
        Assert.Equal(active.SigningKeyID, Issuer.GetDetails(leaf.CertPEM).AuthorityKeyId);
    }

    [Fact]
    public async Task Requested_rotation_keeps_the_settings_and_happens_once()
    {
        var given = Config(("LeafCertTTL", "24h"), ("PrivateKeyBits", 384L), ("privatekey", Issuer.NewKey("ec", 384)));
        await using var server = await StartAsync(given);
        await server.CallAsync(CAMethods.ConfigurationSet, Set(given with { ForceWithoutCrossSigning = true }));
        var old = await ActiveAsync(server);

        await server.CallAsync(CAMethods.Rotate, new CARotationRequest { RootID = old.ID });
        var repeated = await server.TryAsync(CAMethods.Rotate, new CARotationRequest { RootID = old.ID });

        var (active, leaf) = (await ActiveAsync(server), (await SignAsync(server)).Value);
        var stored = await server.CallAsync(CAMethods.ConfigurationGet, new DCSpecificRequest());
        Assert.NotEqual(old.SigningKeyID, active.SigningKeyID);
        Assert.Null(Validate(leaf, old) ?? Validate(leaf, active));
        Assert.Equal(
            ["LeafCertTTL", "PrivateKey", "PrivateKeyBits"],
            stored.Config?.Keys.Order(StringComparer.Ordinal)
        );
        Assert.Contains("not the active one", repeated.Error?.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("vault", "RootPKIPath")]
    [InlineData("consul", "your own root certificate")]
    public void Rotation_of_an_externally_supplied_root_is_rejected_with_advice(string provider, string advice)
    {
        var stored = Config(("PrivateKey", "key"), ("RootCert", "root")) with { Provider = provider };

        var rejected = Assert.Throws<CAException>(() => RootRotation.WithNewKey(stored, Issuer));

        Assert.Contains(advice, rejected.Message, StringComparison.Ordinal);
    }

    /// <summary>The old root stays trusted for days, so a later backup must not give away its key.</summary>
    [Fact]
    public async Task Key_of_a_replaced_root_leaves_the_state()
    {
        var (first, next) = (Issuer.NewKey("ec", 256), Issuer.NewKey("ec", 256));
        await using var server = await StartAsync(Config(("PrivateKey", first)));

        await server.CallAsync(CAMethods.ConfigurationSet, Set(Config(("PrivateKey", next))));

        using var archive = new StreamReader(
            new GZipStream(new MemoryStream(await server.SaveAsync()), CompressionMode.Decompress)
        );
        var state = await archive.ReadToEndAsync(TestContext.Current.CancellationToken);
        Assert.Contains(next, state, StringComparison.Ordinal);
        Assert.DoesNotContain(first, state, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rotation_without_cross_signing_must_be_forced()
    {
        await using var server = await StartAsync(Config(("DisableCrossSigning", true)));
        var (old, other) = (await ActiveAsync(server), Config(("PrivateKeyBits", 384L)));

        var rejected = await server.TryAsync(CAMethods.ConfigurationSet, Set(other));
        await server.CallAsync(CAMethods.ConfigurationSet, Set(other with { ForceWithoutCrossSigning = true }));

        Assert.Contains("does not support cross-signing", rejected.Error?.Text, StringComparison.Ordinal);
        Assert.NotNull(Validate((await SignAsync(server)).Value, old));
    }

    [Fact]
    public async Task Root_certificate_that_does_not_match_the_private_key_is_rejected()
    {
        await using var server = await StartAsync(Config());
        var old = await ActiveAsync(server);

        var result = await server.TryAsync(
            CAMethods.ConfigurationSet,
            Set(Config(("PrivateKey", Issuer.NewKey("ec", 256)), ("RootCert", old.RootCert)))
        );

        Assert.Equal("the root cert is for a different private key", result.Error?.Text);
        Assert.Equal(old.ModifyIndex, (await server.CallAsync(CAMethods.Roots, new DCSpecificRequest())).Index);
    }

    [Fact]
    public async Task Error_does_not_quote_a_key_that_cannot_be_parsed()
    {
        await using var server = await StartAsync(Config());
        var lines = Issuer.NewKey("ec", 256).Split('\n');

        var result = await server.TryAsync(
            CAMethods.ConfigurationSet,
            Set(Config(("PrivateKey", string.Join('\n', lines[..2]))))
        );

        Assert.DoesNotContain(lines[1], Assert.IsType<RpcError>(result.Error).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Signing_above_the_rate_limit_gets_the_error_text_of_Consul()
    {
        await using var server = await StartAsync(Config(("CSRMaxPerSecond", 0.001)));

        Assert.Null((await SignAsync(server)).Error);
        Assert.Equal(RpcError.FromReply("Rate limit reached, try again later"), (await SignAsync(server)).Error);
    }

    [Fact]
    public async Task CA_in_a_snapshot_of_Consul_signs_with_its_own_root()
    {
        await using var server = await StartAsync(Config());
        var before = await ActiveAsync(server);
        await using var archive = File.OpenRead(Path.Combine(AppContext.BaseDirectory, "Captures", "full.snap"));
        Assert.Null(
            await server.Snapshots.RestoreAsync(new SnapshotRequest { Op = SnapshotOp.Restore }, archive, default)
        );

        var (active, leaf) = (await ActiveAsync(server), (await SignAsync(server)).Value);

        Assert.NotEqual(before.ExternalTrustDomain, active.ExternalTrustDomain);
        Assert.Equal(active.SigningKeyID, Issuer.GetDetails(leaf.CertPEM).AuthorityKeyId);
        Assert.Equal(
            (active.ID, active.SigningKeyID),
            (Issuer.GetDetails(active.RootCert).Fingerprint, Issuer.GetDetails(active.RootCert).KeyId)
        );
    }

    [Fact]
    public async Task Intermediate_is_signed_only_for_this_trust_domain()
    {
        await using var server = await StartAsync(Config());
        var root = await ActiveAsync(server);

        var own = await server.CallAsync(
            CAMethods.SignIntermediate,
            RequestFor($"spiffe://{root.ExternalTrustDomain}.consul")
        );
        var other = await server.TryAsync(CAMethods.SignIntermediate, RequestFor("spiffe://other.consul"));

        Assert.Null(Issuer.ValidateChain(own, root.RootCert, DateTimeOffset.UtcNow));
        Assert.Contains("is not valid for our domain", other.Error?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Discovery_chain_from_before_the_first_root_certificate_is_updated_with_the_trust_domain()
    {
        await using var server = await StartAsync(Config(("PrivateKeyType", "unknown")));
        var request = new DiscoveryChainRequest { Name = "db" };
        var before = await server.CallAsync(DiscoveryChainMethods.Get, request);
        var waiting = server.CallAsync(DiscoveryChainMethods.Get, request with { MinQueryIndex = before.Index });

        await server.CallAsync(CAMethods.ConfigurationSet, Set(Config()));

        Assert.True((await server.CallAsync(DiscoveryChainMethods.Get, request)).Index > before.Index);
        Assert.Equal(
            $"db.default.dc1.internal.{(await ActiveAsync(server)).ExternalTrustDomain}.consul",
            Assert.Single((await waiting).Chain?.Targets?.Values ?? []).Name
        );
    }

    private static async Task<RunningServer> StartAsync(CAConfiguration first)
    {
        var server = await RunningServer.StartAsync(RunningServer.Settings with { CA = first });
        await server.AwaitFirstRoundAsync();
        return server;
    }
}
