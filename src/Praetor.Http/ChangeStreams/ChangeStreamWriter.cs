using System.Text.Json;
using Praetor.Http.Catalog;
using Praetor.Http.Exchanges;
using Praetor.Http.Kv;
using Praetor.Model.Catalog;
using Praetor.Model.ChangeStreams;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;

namespace Praetor.Http.ChangeStreams;

/// <summary>Converts the replies of a server to the events of docs/reference/change-stream.md.</summary>
/// <param name="translation">Changes the addresses of instances.</param>
internal sealed class ChangeStreamWriter(ApiExchange exchange, AddressTranslation translation)
{
    // A larger change is encoded for each client, so that its values can be sent in pieces.
    private const int SharedBytesMax = 16 * 1024;

    // A small cache is enough, because all clients that are up to date need an entry at the same moment.
    private static readonly EncodedOnce<DirEntry> ChangedEntries = new(static it => it, bytesMax: 512 * 1024);

    public async ValueTask SendAsync(ChangeStreamReply reply)
    {
        if (reply.State is { } page)
        {
            await WriteStateAsync(reply, page);
        }
        else if (reply.Changes is { Count: > 0 } changes)
        {
            foreach (var change in changes)
            {
                await WriteRecordsAsync(exchange.BeginEvent("change"u8), change);
                exchange.EndEvent(reply.CreateCursor(change.Index).ToText());
            }
        }
        else
        {
            var json = Begin("heartbeat"u8);
            json.WriteNumber("Index"u8, reply.Index);
            json.WriteBoolean("KnownLeader"u8, reply.KnownLeader);
            json.WriteNumber("LastContact"u8, (long)reply.LastContact.ToTimeSpan().TotalMilliseconds);
            End(json, reply.CreateCursor(reply.Index));
        }

        await exchange.SendEventsAsync();
    }

    public ValueTask SendErrorAsync(RpcError error)
    {
        var json = Begin("error"u8);
        json.WriteString("Code"u8, error.Code.Name);
        json.WriteString("Message"u8, error.OriginalText);
        End(json, cursor: null);
        return exchange.SendEventsAsync();
    }

    private async ValueTask WriteStateAsync(ChangeStreamReply reply, ChangeSet page)
    {
        var cursor = reply.CreateCursor(reply.Index);
        if (reply.Reset.Length > 0)
        {
            var json = Begin("reset"u8);
            json.WriteString("Reason"u8, reply.Reset);
            End(json, cursor with { Scope = 0 });
        }

        if (page.Bytes > 0)
        {
            await WriteRecordsAsync(exchange.BeginEvent("state"u8), page);
            exchange.EndEvent(id: null);
        }

        if (reply.StateAfter.IsEmpty)
        {
            var json = Begin("synced"u8);
            json.WriteNumber("Index"u8, reply.Index);
            End(json, cursor);
        }
    }

    private async ValueTask WriteRecordsAsync(Utf8JsonWriter json, ChangeSet records)
    {
        json.WriteStartObject();
        json.WriteNumber("Index"u8, records.Index);
        if (records is { Bytes: > SharedBytesMax, Entries: { Count: > 0 } entries })
        {
            json.WriteStartArray("Entries"u8);
            foreach (var entry in entries)
            {
                await EntryJson.WriteAsync(exchange, json, entry);
                await SendIfFullAsync(json);
            }

            json.WriteEndArray();
        }
        else
        {
            await WriteListAsync(json, "Entries", records.Entries, static (json, it) => ChangedEntries.Write(json, it));
        }

        await WriteListAsync(
            json,
            "DeletedKeys",
            records.DeletedKeys,
            static (json, key) => json.WriteStringValue(key.Span)
        );
        await WriteListAsync(json, "Instances", records.Instances, WriteInstance);
        await WriteListAsync(json, "DeletedInstances", records.DeletedInstances, WriteDeleted);
        json.WriteEndObject();
    }

    private async ValueTask WriteListAsync<T>(
        Utf8JsonWriter json,
        string name,
        IReadOnlyList<T>? items,
        Action<Utf8JsonWriter, T> write
    )
    {
        if (items is { Count: > 0 })
        {
            json.WriteStartArray(name);
            foreach (var item in items)
            {
                write(json, item);
                await SendIfFullAsync(json);
            }

            json.WriteEndArray();
        }
    }

    private ValueTask SendIfFullAsync(Utf8JsonWriter json) =>
        exchange.IsFull(json) ? exchange.SendPartAsync(json) : ValueTask.CompletedTask;

    private void WriteInstance(Utf8JsonWriter json, CheckServiceNode instance) =>
        HealthEndpoints.Instances.Write(json, translation.Translate(instance));

    private static void WriteDeleted(Utf8JsonWriter json, DeletedInstance instance)
    {
        json.WriteStartObject();
        json.WriteString("Node"u8, instance.Node);
        json.WriteString("ServiceID"u8, instance.ServiceID);
        json.WriteEndObject();
    }

    private Utf8JsonWriter Begin(ReadOnlySpan<byte> name)
    {
        var json = exchange.BeginEvent(name);
        json.WriteStartObject();
        return json;
    }

    private void End(Utf8JsonWriter json, ChangeStreamCursor? cursor)
    {
        json.WriteEndObject();
        exchange.EndEvent(cursor?.ToText());
    }
}
