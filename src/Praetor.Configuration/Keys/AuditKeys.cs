using Praetor.Configuration.Schema;
using Praetor.Foundation.Hcl;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>audit</c>.</summary>
internal static class AuditKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<bool> Enabled = Keys.Bool(
            "audit.enabled",
            false,
            "Enables the audit log, which records requests to the HTTP API. Requires an audit.sink."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> RpcEnabled = Keys.Bool(
            "audit.rpc_enabled",
            false,
            "Also records each RPC that a server receives in the audit log."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<bool> JournalEnabled = Keys.Bool(
            "audit.journal_enabled",
            false,
            "Also records each event of a server's change history in the audit log, without values."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<ObjectNode>> Sinks = Keys.OpaqueList(
            "audit.sink",
            "Named blocks that each define an audit log file. Their fields are path, mode, rotate_duration, "
                + "rotate_bytes and rotate_max_files."
        )
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<ObjectNode>> Filters = Keys.OpaqueList(
            "audit.filter",
            "Named blocks that each exclude events from the audit log. Their fields are type, endpoints, "
                + "operations and stages."
        )
        .HasEffect();

    public static KeyGroup Group => Keys;
}
