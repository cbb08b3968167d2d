using System.Buffers;
using System.Text.Json;
using Praetor.Foundation.Hcl;
using Praetor.Model.Json;

namespace Praetor.Cli.Services;

/// <summary>
/// Converts a service definition from a configuration file to the JSON of the HTTP API. The fields are the same, except
/// for those in <see cref="DefinitionMembers"/>. Files use snake_case names, and HCL represents an object as a list
/// with one block.
/// </summary>
internal static class DefinitionJson
{
    /// <summary>Members that are lists; the blocks of every other name are merged into one object.</summary>
    private static readonly string[] Lists = ["CHECKS", "UPSTREAMS", "PATHS", "PORTS", "ENVOYEXTENSIONS"];

    /// <summary>Maps with user-defined keys, which are not renamed.</summary>
    private static readonly string[] OwnNames = ["META", "HEADER", "CONFIG", "TAGGEDADDRESSES", "ARGUMENTS"];

    /// <summary>The JSON of one definition.</summary>
    public static byte[] Encode(ObjectNode definition)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer, GoJson.Compact))
        {
            WriteObject(writer, DefinitionMembers.Convert("SERVICE", definition), keepsNames: false);
        }

        return buffer.WrittenSpan.ToArray();
    }

    /// <summary>Whether the blocks with this key form a list.</summary>
    public static bool IsList(string key) =>
        Lists.Contains(key.Replace("_", "", StringComparison.Ordinal).ToUpperInvariant());

    private static void WriteObject(Utf8JsonWriter writer, IEnumerable<ObjectEntry> members, bool keepsNames)
    {
        writer.WriteStartObject();
        // For a repeated key, the last value wins, as in the agent's configuration.
        foreach (
            var same in members.GroupBy(
                entry => entry.Key,
                keepsNames ? StringComparer.Ordinal : StringComparer.OrdinalIgnoreCase
            )
        )
        {
            var entry = same.Last();
            var name = keepsNames ? entry.Key : entry.Key.Replace("_", "", StringComparison.Ordinal);
            writer.WritePropertyName(name);
            Write(writer, name.ToUpperInvariant(), entry.Value, keepsNames);
        }

        writer.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter writer, string name, ValueNode node, bool isWithinOwnNames)
    {
        switch (node)
        {
            case ObjectNode single:
                // The user chooses the names of tagged addresses, but not the names of their fields.
                WriteObject(
                    writer,
                    isWithinOwnNames ? single.Entries : DefinitionMembers.Convert(name, single),
                    OwnNames.Contains(name) || (isWithinOwnNames && name != "TAGGEDADDRESSES")
                );
                break;
            case ListNode { Items.Count: > 0 } blocks
                when (blocks.IsBlocks || !isWithinOwnNames)
                    && !Lists.Contains(name)
                    && blocks.Items.All(static item => item is ObjectNode):
                var members = blocks.Items.Cast<ObjectNode>().SelectMany(static block => block.Entries);
                Write(writer, name, new ObjectNode(blocks.Position, [.. members]), isWithinOwnNames);
                break;
            case ListNode list:
                writer.WriteStartArray();
                foreach (var item in list.Items)
                {
                    Write(writer, name, item, isWithinOwnNames);
                }

                writer.WriteEndArray();
                break;
            case TextNode text:
                writer.WriteStringValue(text.Text);
                break;
            case NumberNode { Whole: { } whole }:
                writer.WriteNumberValue(whole);
                break;
            case NumberNode number:
                writer.WriteNumberValue(number.Value);
                break;
            case TruthNode truth:
                writer.WriteBooleanValue(truth.Value);
                break;
            default:
                writer.WriteNullValue();
                break;
        }
    }
}
