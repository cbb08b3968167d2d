using Praetor.Configuration.Schema;
using Praetor.Foundation.Hcl;

namespace Praetor.Configuration.Keys;

/// <summary>The keys of Consul Enterprise and HashiCorp Cloud, which Praetor parses but does not implement.</summary>
internal static class ForeignKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<string> Segment = Keys.Text(
            "segment",
            "",
            "Rejected. Network segments are a feature of Consul Enterprise."
        )
        .Flag("segment")
        .Enterprise();

    public static readonly ConfigKey<IReadOnlyList<ObjectNode>> Segments = Keys.OpaqueList(
            "segments",
            "Rejected. Network segments are a feature of Consul Enterprise."
        )
        .Enterprise();

    public static readonly ConfigKey<string> Partition = Keys.Text(
            "partition",
            "",
            "Ignored. This is a feature of Consul Enterprise."
        )
        .Enterprise();

    public static readonly ConfigKey<string> LicensePath = Keys.Text(
            "license_path",
            "",
            "Ignored. This is a feature of Consul Enterprise."
        )
        .Enterprise();

    public static readonly ConfigKey<string> LicensePollBaseTime = Keys.Text(
            "license_poll_base_time",
            "",
            "Ignored. This is a feature of Consul Enterprise."
        )
        .Enterprise();

    public static readonly ConfigKey<string> LicensePollMaxTime = Keys.Text(
            "license_poll_max_time",
            "",
            "Ignored. This is a feature of Consul Enterprise."
        )
        .Enterprise();

    public static readonly ConfigKey<string> LicenseUpdateBaseTime = Keys.Text(
            "license_update_base_time",
            "",
            "Ignored. This is a feature of Consul Enterprise."
        )
        .Enterprise();

    public static readonly ConfigKey<string> LicenseUpdateMaxTime = Keys.Text(
            "license_update_max_time",
            "",
            "Ignored. This is a feature of Consul Enterprise."
        )
        .Enterprise();

    public static readonly ConfigKey<bool> ReportingLicenseEnabled = Keys.Bool(
            "reporting.license.enabled",
            false,
            "Ignored. This is a feature of Consul Enterprise."
        )
        .Enterprise();

    public static readonly ConfigKey<string> ReportingSnapshotRetentionTime = Keys.Text(
            "reporting.snapshot_retention_time",
            "",
            "Ignored. This is a feature of Consul Enterprise."
        )
        .Enterprise();

    public static readonly ConfigKey<ObjectNode> SnapshotAgent = Keys.Opaque(
        "snapshot_agent",
        "Ignored. This is a feature of Consul Enterprise."
    );

    public static readonly ConfigKey<string> CloudResourceId = Keys.Text(
        "cloud.resource_id",
        "",
        "Ignored. Praetor does not support the HashiCorp Cloud Platform."
    );

    public static readonly ConfigKey<string> CloudClientId = Keys.Text(
        "cloud.client_id",
        "",
        "Ignored. Praetor does not support the HashiCorp Cloud Platform."
    );

    public static readonly ConfigKey<string> CloudClientSecret = Keys.Text(
            "cloud.client_secret",
            "",
            "Ignored. Praetor does not support the HashiCorp Cloud Platform."
        )
        .Secret();

    public static readonly ConfigKey<string> CloudHostname = Keys.Text(
        "cloud.hostname",
        "",
        "Ignored. Praetor does not support the HashiCorp Cloud Platform."
    );

    public static readonly ConfigKey<string> CloudAuthUrl = Keys.Text(
        "cloud.auth_url",
        "",
        "Ignored. Praetor does not support the HashiCorp Cloud Platform."
    );

    public static readonly ConfigKey<string> CloudScadaAddress = Keys.Text(
        "cloud.scada_address",
        "",
        "Ignored. Praetor does not support the HashiCorp Cloud Platform."
    );

    public static readonly ConfigKey<string> CloudNodeId = Keys.Text(
        "cloud.node_id",
        "",
        "Ignored. Praetor does not support the HashiCorp Cloud Platform."
    );

    public static readonly ConfigKey<string> CloudNodeName = Keys.Text(
        "cloud.node_name",
        "",
        "Ignored. Praetor does not support the HashiCorp Cloud Platform."
    );

    public static KeyGroup Group => Keys;
}
