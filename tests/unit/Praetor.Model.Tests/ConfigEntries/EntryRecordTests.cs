using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Json;
using Praetor.Model.Mesh;
using Praetor.Model.Tests.Captures;
using Praetor.Model.Tests.Json;
using Xunit;

namespace Praetor.Model.Tests.ConfigEntries;

/// <summary>
/// The records of the kinds beside Consul's JSON. <c>MeshRecordTests</c>, in the tests of the server, compares them
/// with its logs.
/// </summary>
public sealed class EntryRecordTests
{
    // Consul 1.22 shows these fields in an http-route. The recordings are from Consul 1.16, which lacks them.
    private const string UnsetFilters =
        ""","RetryFilter":null,"TimeoutFilter":null,"JWT":null},"ResponseFilters":{"Headers":null""";

    [Fact]
    public void Every_kind_has_a_record() =>
        Assert.Equal(ConfigEntryKinds.All.Order(StringComparer.Ordinal), EntryRecords.Again.Keys);

    [Fact]
    public void Recorded_responses_survive_a_round_trip_unchanged()
    {
        var responses = RecordedJson.Rows("json-entries.jsonl").Select(static row => row.GetProperty("json")).ToList();
        Assert.Equal(30, responses.Count);
        Assert.All(
            responses,
            static json =>
                Assert.Equal(
                    json.GetRawText(),
                    EntryRecords
                        .Again[$"{json.GetProperty("Kind")}"]
                        .Json(json.GetRawText())
                        .Replace(UnsetFilters, "", StringComparison.Ordinal)
                )
        );
    }

    [Fact]
    public void Recorded_intentions_survive_a_round_trip_unchanged()
    {
        Assert.Equal(14, Capture.Intentions.Count);
        Assert.All(
            Capture.Intentions,
            static capture =>
                Assert.Equal(
                    RawMsgPack.Describe(capture.Bytes),
                    RawMsgPack.Describe(WireRecords.Encode(WireRecords.Decode<Intention>(capture.Bytes)))
                )
        );
    }

    [Fact]
    public void Weight_of_32_bits_is_shown_with_its_shortest_digits() =>
        Assert.Equal("""{"Weight":33.33}"""u8, GoJson.Encode(new ServiceSplit { Weight = 33.33f }, GoJson.Compact));

    /// <summary>Bug: each copy of the config entry added a layer of base64, so proxies had no CA certificate.</summary>
    [Fact]
    public void Trusted_CA_of_a_JWT_provider_survives_reading_and_writing_back()
    {
        var pem = "-----BEGIN CERTIFICATE-----\nYQ==\n-----END CERTIFICATE-----\n"u8.ToArray();
        var twice = Convert.ToBase64String(Encoding.ASCII.GetBytes(Convert.ToBase64String(pem)));
        var trust = new KeySetTrust { TrustedCA = new() { InlineBytes = Encoding.ASCII.GetBytes(twice) } };
        var provider = new JwtProvider
        {
            JsonWebKeySet = new() { Remote = new() { JwksCluster = new() { TlsCertificates = trust } } },
        };

        Assert.Equal(
            pem,
            provider.Normalize().JsonWebKeySet?.Remote?.JwksCluster?.TlsCertificates?.TrustedCA?.InlineBytes
        );
    }

    /// <summary>Bug: the write succeeded, although a gateway cannot read such text.</summary>
    [Theory]
    [InlineData("\n", null)]
    [InlineData("\n  ", "failed to parse certificate PEM")]
    [InlineData(" ", "failed to parse certificate PEM")]
    public void Inline_certificate_needs_its_PEM_markers_at_the_start_of_lines(string lineEnd, string? error)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=a.example", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            DateTimeOffset.UnixEpoch,
            DateTimeOffset.UnixEpoch.AddYears(70)
        );
        var entry = new InlineCertificate
        {
            Name = "c",
            Certificate = certificate.ExportCertificatePem().ReplaceLineEndings(lineEnd),
            PrivateKey = key.ExportPkcs8PrivateKeyPem(),
        };

        Assert.Equal(error, entry.Fault());
    }

    /// <summary>Bug: the error said that the private key does not match, even if it did.</summary>
    [Fact]
    public void Inline_certificate_with_an_Ed25519_key_is_rejected_as_unsupported()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var entry = new InlineCertificate
        {
            Name = "c",
            Certificate = """
                -----BEGIN CERTIFICATE-----
                MIHSMIGFAhQ1kFDpPimnbIicYx0ZlZC/K6p/UzAFBgMrZXAwDDEKMAgGA1UEAwwB
                YTAeFw0yNzAxMDMxNDA0MzZaFw0yNzAxMDQxNDA0MzZaMAwxCjAIBgNVBAMMAWEw
                KjAFBgMrZXADIQA8jw+x33bqsW+czE5lQOZVZ18T7KDi36sxGlhlFUXg6DAFBgMr
                ZXADQQDqPbrkQXxLbZ1r8SECUhl399lOTeWR9DyT41MhNAsUzMn+t5c1vk5onHGm
                kEP2SzaWON5eP7j84fqf8P4zERgN
                -----END CERTIFICATE-----
                """,
            PrivateKey = key.ExportPkcs8PrivateKeyPem(),
        };

        Assert.StartsWith("Ed25519 keys are not supported", entry.Fault(), StringComparison.Ordinal);
    }

    [Fact]
    public void Config_entry_is_decoded_again_only_after_a_change()
    {
        var entry = ConfigEntry.Create(ConfigEntryKinds.ServiceRouter, new ServiceRouter { Name = "web" });
        Assert.Same(entry.As<ServiceRouter>(), entry.As<ServiceRouter>());
        Assert.Equal(4UL, entry.WithIndexes(3, 4).As<ServiceRouter>().ModifyIndex);
    }
}
