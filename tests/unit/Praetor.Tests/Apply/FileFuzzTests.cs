using System.Text.Json;
using Praetor.Apply;
using Praetor.Foundation.Wire;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Tests.Apply;

public sealed class FileFuzzTests
{
    [Fact]
    [FuzzTarget(typeof(Manifest))]
    [FuzzTarget(typeof(PruneList))]
    public void Decoder_survives_broken_manifests_and_prune_lists() =>
        DecoderFuzz.RunTexts(
            [
                "datacenter = \"dc1\"\ncovers = [\"config/*/shop-\", \"kv/a/\"]",
                "# old\nroles/a\n\"config/service-intentions/*\"",
            ],
            static text =>
            {
                var problems = new Problems();
                return Manifest.Parse(text, problems).Covers.Texts.Count + PruneList.Parse(text, problems).Count() > 0;
            }
        );

    [Fact]
    [FuzzTarget(typeof(JsonBodies))]
    public void Decoder_survives_broken_files_of_objects() =>
        DecoderFuzz.RunTexts(
            [
                """{"Type": "jwt", "Config": {"a": [1, null]}, "BindingRules": [{"BindType": "role", "BindName": "a"}]}""",
                """{"Policies": [{"Name": "a"}], "ServiceIdentities": [{"ServiceName": "b", "Datacenters": ["c"]}]}""",
                """{"Token": "t", "Service": {"Service": "web", "Failover": {"NearestN": 2}}}""",
                Examples.External("a", 1, """{"Name": "up", "Definition": {"Interval": "1s"}}"""),
                Examples.Router("a", "b"),
            ],
            static text => ObjectType.All.Any(type => type != ObjectType.Kv && IsValid(type, text)),
            bytesAllowed: 1024 * 1024
        );

    private static bool IsValid(ObjectType type, string text)
    {
        try
        {
            var item = type.Parse(type == ObjectType.External ? "db/a" : "journal", text, isHcl: false);
            return type.Describe(item).Length > 0 && type.Validate(item, null) is null;
        }
        catch (Exception rejected) when (rejected is JsonFormatException or JsonException)
        {
            return false;
        }
    }
}
