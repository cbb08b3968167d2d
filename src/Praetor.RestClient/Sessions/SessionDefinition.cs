using System.Buffers;
using System.Text.Json;
using Praetor.Model.Json;

namespace Praetor.RestClient.Sessions;

/// <summary>The properties of a new session. An empty string selects the agent's default.</summary>
public sealed record SessionDefinition
{
    /// <summary>The name to display.</summary>
    public string Name { get; init; } = "";

    /// <summary>How long the session lives without a renewal, as a Go duration such as <c>15s</c>.</summary>
    public string Ttl { get; init; } = "";

    /// <summary>
    /// What happens to locked KV entries when the session is invalidated: <c>release</c> or <c>delete</c>.
    /// </summary>
    public string Behavior { get; init; } = "";

    /// <summary>How long its locks stay unavailable after the session is invalidated, as a Go duration.</summary>
    public string LockDelay { get; init; } = "";

    /// <summary>The node that it belongs to; the agent's own if empty.</summary>
    public string Node { get; init; } = "";

    internal byte[] Encode()
    {
        var buffer = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(buffer, GoJson.Compact);
        json.WriteStartObject();
        WriteAny("Name", Name);
        WriteAny("TTL", Ttl);
        WriteAny("Behavior", Behavior);
        WriteAny("LockDelay", LockDelay);
        WriteAny("Node", Node);
        json.WriteEndObject();
        json.Flush();
        return buffer.WrittenSpan.ToArray();

        void WriteAny(string name, string value)
        {
            if (value.Length > 0)
            {
                json.WriteString(name, value);
            }
        }
    }
}
