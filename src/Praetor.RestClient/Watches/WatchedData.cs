using System.Buffers;
using System.Text.Json;
using Praetor.Foundation.Bytes;
using Praetor.Model.Events;
using Praetor.Model.Json;
using Praetor.Model.Kv;
using Praetor.Model.Watches;

namespace Praetor.RestClient.Watches;

/// <summary>
/// The data that a watch has read. Handlers parse it, so it is written as JSON in the format of Consul's Go client.
/// </summary>
/// <param name="Write">Writes the JSON.</param>
/// <param name="Index">The index for the next blocking query.</param>
public sealed record WatchedData(Action<Utf8JsonWriter> Write, ulong Index)
{
    /// <summary>
    /// The hash for the next blocking query of an agent's service, which has no index. It is otherwise empty.
    /// </summary>
    internal string Hash { get; private init; } = "";

    /// <summary>The JSON in one line, or indented.</summary>
    public byte[] Encode(JsonWriterOptions options)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(buffer, options);
        Write(json);
        json.Flush();
        return buffer.WrittenSpan.ToArray();
    }

    /// <summary>One key; null if it does not exist.</summary>
    internal static async Task<WatchedData> KeyAsync(
        ApiClient client,
        string key,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var (entry, index) = await client.Kv.GetAsync(ByteString.From(key), options, cancellationToken);
        return entry is null && index == 0
            ? throw ApiException.NotFromAgent()
            : new WatchedData(json => WriteEntry(json, entry), index);
    }

    /// <summary>All keys with a prefix; null if there are none.</summary>
    internal static async Task<WatchedData> KeyPrefixAsync(
        ApiClient client,
        string prefix,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var (entries, index) = await client.Kv.ListAsync(ByteString.From(prefix), options, cancellationToken);
        return entries.Count == 0 && index == 0
            ? throw ApiException.NotFromAgent()
            : new WatchedData(json => JsonWrite.List(json, entries.Count > 0 ? entries : null, WriteEntry), index);
    }

    /// <summary>The names of all services with their tags.</summary>
    internal static async Task<WatchedData> ServicesAsync(
        ApiClient client,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var (services, index) = await client.Catalog.ServicesAsync(options, cancellationToken);
        return new WatchedData(
            json =>
                JsonWrite.Map(
                    json,
                    services,
                    static (it, tags) => JsonWrite.List(it, tags, static (list, tag) => list.WriteStringValue(tag))
                ),
            index
        );
    }

    internal static async Task<WatchedData> NodesAsync(
        ApiClient client,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var (nodes, index) = await client.Catalog.NodesAsync(options, cancellationToken);
        return new WatchedData(json => JsonWrite.List(json, nodes, static (it, node) => node.WriteJson(it)), index);
    }

    /// <summary>The instances of a service with their checks.</summary>
    internal static async Task<WatchedData> ServiceAsync(
        ApiClient client,
        WatchQuery query,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var (instances, index) = await client.Health.ServiceAsync(
            query.Service,
            query.Tags,
            query.IsPassingOnly,
            options,
            cancellationToken
        );
        return new WatchedData(json => JsonWrite.List(json, instances, WatchedHealth.Write), index);
    }

    /// <summary>A service that is registered with the agent itself.</summary>
    /// <param name="hash">Blocks until the service's hash differs from this one. An empty hash returns at once.</param>
    internal static async Task<WatchedData> AgentServiceAsync(
        ApiClient client,
        string id,
        string hash,
        CancellationToken cancellationToken
    )
    {
        var service = await client.Agent.ServiceAsync(id, hash, cancellationToken);
        return new WatchedData(service.WriteJson, Index: 0) { Hash = service.ContentHash };
    }

    /// <summary>The checks of a service, or all checks with a status where no service is named.</summary>
    internal static async Task<WatchedData> ChecksAsync(
        ApiClient client,
        string service,
        string state,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var (checks, index) =
            service.Length > 0
                ? await client.Health.ChecksAsync(service, options, cancellationToken)
                : await client.Health.StateAsync(state.Length > 0 ? state : "any", options, cancellationToken);
        return new WatchedData(json => JsonWrite.List(json, checks, WatchedHealth.Write), index);
    }

    /// <summary>The root certificates of the mesh.</summary>
    internal static async Task<WatchedData> RootsAsync(
        ApiClient client,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var (roots, index) = await client.CertificateAuthority.RootsAsync(options, cancellationToken);
        return new WatchedData(roots.WriteJson, index);
    }

    /// <summary>The leaf certificate of a service, with its key.</summary>
    internal static async Task<WatchedData> LeafAsync(
        ApiClient client,
        string service,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var (leaf, index) = await client.CertificateAuthority.LeafAsync(service, options, cancellationToken);
        return new WatchedData(leaf.WriteJson, index);
    }

    internal static WatchedData Events(IReadOnlyList<UserEvent> events, ulong index) =>
        new(json => JsonWrite.List(json, events, static (it, fired) => fired.WriteJson(it)), index);

    /// <summary>
    /// The order of the members differs from that of the HTTP API, and empty members are written too.
    /// </summary>
    private static void WriteEntry(Utf8JsonWriter json, DirEntry? entry)
    {
        if (entry is null)
        {
            json.WriteNullValue();
            return;
        }

        json.WriteStartObject();
        json.WriteString("Key", entry.Key.Span);
        json.WriteNumber("CreateIndex", entry.CreateIndex);
        json.WriteNumber("ModifyIndex", entry.ModifyIndex);
        json.WriteNumber("LockIndex", entry.LockIndex);
        json.WriteNumber("Flags", entry.Flags);
        json.WritePropertyName("Value");
        JsonWrite.Bytes(json, entry.Value);
        json.WriteString("Session", entry.Session);
        json.WriteEndObject();
    }
}
