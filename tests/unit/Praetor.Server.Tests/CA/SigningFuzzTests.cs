using System.Buffers;
using System.Security.Cryptography;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Wire;
using Praetor.Mesh.CA;
using Praetor.Model.AutoConfig;
using Praetor.Model.Protos;
using Praetor.Platform.Tls;
using Praetor.TestKit.Fuzzing;
using Xunit;
using static Praetor.Server.Tests.CA.TestCAs;

namespace Praetor.Server.Tests.CA;

/// <summary>What a server reads of a caller before it knows its permissions.</summary>
public sealed class SigningFuzzTests
{
    private static readonly string Request = Issuer.NewRequest(
        Issuer.NewKey("ec", 256),
        new SubjectNames
        {
            Dns = ["localhost", "*.ingress.consul"],
            Addresses = ["127.0.0.1", "::1"],
            Uris = ["spiffe://a.consul/agent/client/dc/dc1/id/a"],
        }
    );

    [Fact]
    public void Signing_request_after_many_unterminated_PEM_blocks_is_rejected() =>
        Assert.Throws<CryptographicException>(static () =>
            Issuer.ParseRequest(string.Concat(Enumerable.Repeat("-----BEGIN A-----\n", 64)) + Request)
        );

    [Fact]
    [FuzzTarget(typeof(X509Issuer))]
    public void Malformed_CSR_is_rejected_or_yields_names_that_can_be_encoded()
    {
        var (rules, key) = (new LeafRules("a.consul", "dc1", "consul"), Issuer.NewKey("ec", 256));
        var seen = new HashSet<string>(StringComparer.Ordinal);
        DecoderFuzz.Run<CryptographicException>(
            [Convert.FromBase64String(Request[PemEncoding.Find(Request).Base64Data])],
            bytes =>
            {
                var requested = Issuer.ParseRequest(PemEncoding.WriteString("CERTIFICATE REQUEST", bytes));
                if (
                    LeafRules.ReadIdentity(requested).TryGet(out var id, out _)
                    && rules.ValidateNames(id, requested.Names).TryGet(out var names, out _)
                    && seen.Add(string.Join(' ', names.Addresses.Concat(names.Dns)))
                )
                {
                    Issuer.NewRequest(key, names);
                }
            },
            bytesAllowed: 1024 * 1024
        );
    }

    [Fact]
    [FuzzTarget(typeof(AutoConfigMethods))]
    public void Broken_request_of_auto_config_is_rejected()
    {
        var bytes = new ArrayBufferWriter<byte>();
        var request = new AutoConfigRequest
        {
            Datacenter = "dc1",
            Node = "a",
            Segment = "s",
            JWT = "a.b.c",
            CSR = "csr",
        };
        AutoConfigMethods.InitialConfiguration.EncodeRequest(bytes, request);
        DecoderFuzz.Run<WireFormatException>(
            [bytes.WrittenSpan.ToArray()],
            static broken => AutoConfigMethods.InitialConfiguration.DecodeRequest(broken)
        );
    }
}
