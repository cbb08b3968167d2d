using System.Buffers;
using System.Text.Json;
using Praetor.Acl.Authorizer;
using Praetor.Model.Journal;

namespace Praetor.Agent.Audit;

/// <summary>
/// The lines of the audit log, in the form that Consul Enterprise documents; see docs/reference/audit-log.md.
/// </summary>
internal static class AuditJson
{
    /// <param name="lines">Receives the line.</param>
    /// <param name="at">The time of the event.</param>
    /// <param name="audited">The event.</param>
    /// <param name="caller">Null for a token that does not exist.</param>
    public static void WriteEvent(
        IBufferWriter<byte> lines,
        DateTimeOffset at,
        AuditEvent audited,
        Authorizer? caller
    ) =>
        WriteLine(
            lines,
            at,
            audited.Type,
            json =>
            {
                json.WriteString("id", audited.Id);
                json.WriteString("stage", audited.Stage);
                WriteCaller(json, caller);
                WriteRequest(json, audited);
                if (audited.Status is { } status)
                {
                    json.WriteStartObject("response");
                    json.WriteString("status", status);
                    json.WriteEndObject();
                }
            }
        );

    public static void WriteChange(IBufferWriter<byte> lines, DateTimeOffset at, JournalEvent change) =>
        WriteLine(
            lines,
            at,
            "JournalEvent",
            json =>
            {
                json.WritePropertyName("event");
                change.WriteJson(json);
            }
        );

    public static void WriteGap(IBufferWriter<byte> lines, DateTimeOffset at, ulong lastIndex) =>
        WriteLine(lines, at, "JournalGap", json => json.WriteNumber("last_index", lastIndex));

    public static void WriteDropped(IBufferWriter<byte> lines, DateTimeOffset at, long count) =>
        WriteLine(lines, at, "DroppedEvents", json => json.WriteNumber("count", count));

    private static void WriteLine(
        IBufferWriter<byte> lines,
        DateTimeOffset at,
        string type,
        Action<Utf8JsonWriter> writePayload
    )
    {
        using (var json = new Utf8JsonWriter(lines))
        {
            json.WriteStartObject();
            json.WriteString("created_at", at.UtcDateTime);
            json.WriteString("event_type", "audit");
            json.WriteStartObject("payload");
            json.WriteString("version", "1");
            json.WriteString("type", type);
            json.WriteString("timestamp", at.UtcDateTime);
            writePayload(json);
            json.WriteEndObject();
            json.WriteEndObject();
        }

        lines.Write("\n"u8);
    }

    private static void WriteCaller(Utf8JsonWriter json, Authorizer? caller)
    {
        json.WriteStartObject("auth");
        json.WriteString("accessor_id", caller?.AccessorId ?? "");
        if (caller?.Token is { } token)
        {
            json.WriteString("description", AuditText.Bounded(token.Description));
            json.WriteString("create_time", token.CreateTime.ToString());
        }

        json.WriteEndObject();
    }

    private static void WriteRequest(Utf8JsonWriter json, AuditEvent audited)
    {
        json.WriteStartObject("request");
        json.WriteString("operation", audited.Operation);
        json.WriteString("endpoint", audited.Endpoint);
        json.WriteString("remote_addr", audited.RemoteAddress);
        json.WriteString("user_agent", audited.UserAgent);
        json.WriteString("host", audited.Host);
        json.WriteStartObject("query_params");
        foreach (var (name, value) in audited.Parameters)
        {
            json.WriteString(name, value);
        }

        json.WriteEndObject();
        json.WriteEndObject();
    }
}
