using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Text;
using Praetor.Certificates.Chains;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Certificates.Tests.Chains;

/// <summary>The extensions that we decode ourselves come from peers that are not yet trusted.</summary>
public sealed class ExtensionFuzzTests
{
    private static readonly GeneralName[] Names =
    [
        new(NameKind.Dns, "*.dc1.consul"u8.ToArray()),
        new(NameKind.Email, "a@example.org"u8.ToArray()),
        new(NameKind.Uri, "spiffe://u@id.consul:8/svc/web"u8.ToArray()),
        new(NameKind.Address, [127, 0, 0, 1]),
    ];

    [Fact]
    [FuzzTarget(typeof(GeneralName))]
    public void Malformed_alternative_names_cause_only_the_expected_exception()
    {
        var writer = new AsnWriter(AsnEncodingRules.DER);
        using (writer.PushSequence())
        {
            Array.ForEach(Names, name => Write(writer, name.Kind, name.Value));
        }

        var constraints = NameConstraints.Decode(Constraints());
        DecoderFuzz.Run<CryptographicException>(
            [writer.Encode()],
            bytes => constraints.Validate(GeneralName.Decode(bytes))
        );
    }

    [Fact]
    [FuzzTarget(typeof(NameConstraints))]
    public void Malformed_name_constraints_cause_only_the_expected_exception() =>
        DecoderFuzz.Run<CryptographicException>(
            [Constraints()],
            static bytes => NameConstraints.Decode(bytes).Validate(Names)
        );

    private static byte[] Constraints()
    {
        var writer = new AsnWriter(AsnEncodingRules.DER);
        void Subtree(NameKind kind, string value)
        {
            using var subtree = writer.PushSequence();
            Write(writer, kind, Encoding.Latin1.GetBytes(value));
        }

        using (writer.PushSequence())
        {
            using (writer.PushSequence(new Asn1Tag(TagClass.ContextSpecific, 0)))
            {
                Subtree(NameKind.Dns, "consul");
                Subtree(NameKind.Email, "a@example.org");
                Subtree(NameKind.Uri, ".consul");
            }

            using (writer.PushSequence(new Asn1Tag(TagClass.ContextSpecific, 1)))
            {
                Subtree(NameKind.Address, "\x0a\0\0\0\xff\0\0\0");
            }
        }

        return writer.Encode();
    }

    private static void Write(AsnWriter writer, NameKind kind, byte[] value) =>
        writer.WriteOctetString(value, new Asn1Tag(TagClass.ContextSpecific, (int)kind));
}
