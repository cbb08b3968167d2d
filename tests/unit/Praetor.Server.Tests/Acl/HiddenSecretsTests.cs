using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Model.Acl;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.Kv;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Acl;

/// <summary>The servers' own secret, and the private key of a gateway.</summary>
public sealed class HiddenSecretsTests
{
    private const string Root = "11111111-1111-4111-8111-111111111111";

    private static readonly ServerSettings Settings = RunningServer.WithMesh with
    {
        Acl = new()
        {
            Enabled = true,
            DefaultPolicy = "deny",
            InitialManagement = Root,
        },
    };

    /// <summary>Bug: the secret, which is in every snapshot, worked as a management token through any agent.</summary>
    [Fact]
    public async Task Server_secret_works_only_for_the_calls_that_servers_make()
    {
        await using var server = await RunningServer.StartAsync(Settings);
        await server.AwaitFirstRoundAsync(Root);
        var secret = server.ManagementSecret;

        RpcError?[] rejections =
        [
            (await server.Tokens.ResolveAsync(secret, default)).Error,
            (await server.TryAsync(KvMethods.Apply, new() { Token = secret, Op = KvOp.DeleteTree })).Error,
            (await server.TryAsync(AclMethods.TokenList, new() { Token = secret })).Error,
            (await server.Snapshots.SaveAsync(new() { Token = secret }, default)).Error,
        ];
        Assert.All(
            rejections,
            static it => Assert.StartsWith("ACL not found: the server-man", it?.Text, StringComparison.Ordinal)
        );

        Assert.Null((await server.TryAsync(VerificationMethods.LogChecksum, new() { Token = secret })).Error);
        Assert.NotNull((await server.TryAsync(VerificationMethods.LogChecksum, new())).Error);

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=server", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        var domain = (await server.CallAsync(CAMethods.Roots, new())).TrustDomain;
        names.AddUri(new($"spiffe://{domain}/agent/server/dc/dc1"));
        request.CertificateExtensions.Add(names.Build());
        var signing = new CASignRequest { Token = secret, CSR = request.CreateSigningRequestPem() };
        Assert.Null((await server.TryAsync(CAMethods.Sign, signing)).Error);
        Assert.NotNull((await server.TryAsync(CAMethods.Sign, signing with { Token = "" })).Error);
    }

    [Theory]
    [InlineData("operator = \"read\"", false)]
    [InlineData("operator = \"write\"", true)]
    [InlineData("mesh = \"read\"", true)]
    public async Task Private_key_of_a_gateway_needs_more_than_operator_read(string rules, bool isReadable)
    {
        const string Kind = ConfigEntryKinds.InlineCertificate;
        await using var server = await RunningServer.StartAsync(Settings);
        await server.AwaitFirstRoundAsync(Root);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest(
            "CN=shop.example",
            key,
            HashAlgorithmName.SHA256
        ).CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(100));
        var inline = new InlineCertificate
        {
            Name = "shop",
            Certificate = certificate.ExportCertificatePem(),
            PrivateKey = key.ExportPkcs8PrivateKeyPem(),
        };
        Assert.Null(await server.TryWriteAsync(ConfigEntry.Create(Kind, inline), Root));
        await server.CallAsync(
            AclMethods.PolicySet,
            new()
            {
                Token = Root,
                Policy = new() { Name = "p", Rules = rules },
            }
        );
        var token = await server.CallAsync(
            AclMethods.TokenSet,
            new()
            {
                Token = Root,
                Create = true,
                AclToken = new() { Policies = [new() { Name = "p" }] },
            }
        );

        foreach (var spelling in (string[])[Kind, "Inline-Certificate"])
        {
            var query = new ConfigEntryQuery
            {
                Token = token.SecretID,
                Kind = spelling,
                Name = "shop",
            };
            Assert.Equal(isReadable, (await server.TryAsync(ConfigEntryMethods.Get, query)).Error is null);
            Assert.Equal(isReadable, (await server.CallAsync(ConfigEntryMethods.List, query)).Entries is [_]);
        }

        var all = await server.CallAsync(ConfigEntryMethods.ListAll, new() { Token = token.SecretID, Kinds = [Kind] });
        Assert.Equal(isReadable, all.Entries is [_]);
    }
}
