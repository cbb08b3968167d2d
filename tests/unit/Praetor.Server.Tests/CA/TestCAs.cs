using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Trust;
using Praetor.Foundation.Signing;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Platform.Tls;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.CA;

/// <summary>What tests ask of the certificate authority of one server, with real keys and certificates.</summary>
internal static class TestCAs
{
    public static X509Issuer Issuer { get; } = new();

    public static CAConfiguration Config(params (string Key, object? Value)[] settings) =>
        new() { Provider = "consul", Config = settings.ToDictionary() };

    public static CARequest Set(CAConfiguration configuration) => new() { Config = new(configuration) };

    public static async Task<CARoot> ActiveAsync(RunningServer server) =>
        Assert.Single(
            (await server.CallAsync(CAMethods.Roots, new DCSpecificRequest())).Roots ?? [],
            static root => root.Active
        );

    public static CASignRequest RequestFor(string uri) =>
        new() { CSR = Issuer.NewRequest(Issuer.NewKey("ec", 256), new SubjectNames { Uris = [uri] }) };

    public static async Task<RpcResult<IssuedCert>> SignAsync(RunningServer server) =>
        await server.TryAsync(
            CAMethods.Sign,
            RequestFor($"spiffe://{(await ActiveAsync(server)).ExternalTrustDomain}.consul/ns/default/dc/dc1/svc/web")
        );

    /// <summary>
    /// Why a leaf with its intermediates is not valid under a root when its life begins; null if it is.
    /// </summary>
    public static string? Validate(IssuedCert leaf, CARoot root)
    {
        var chain = new X509Certificate2Collection();
        chain.ImportFromPem(leaf.CertPEM);
        var now = leaf.ValidAfter.ToDateTimeOffset().AddMinutes(1);
        return CertificateTrust
            .FromPem(root.RootCert)!
            .Validate(chain[0], chain.Skip(1), CertificatePurpose.Client, null, now);
    }
}
