using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys that apply to all health checks.</summary>
internal static class CheckKeys
{
    private static readonly KeyGroup Keys = new();

    [Setting<ChecksConfig>]
    public static readonly ConfigKey<GoDuration> UpdateInterval = Keys.Duration(
            "check_update_interval",
            "5m",
            "How long the agent may delay sending a check's new output to the servers if the check's status has "
                + "not changed."
        )
        .AtZero("means no delay")
        .HasEffect();

    [Setting<ChecksConfig>]
    public static readonly ConfigKey<int> OutputMaxSize = Keys.Integer(
            "check_output_max_size",
            4096,
            "The maximum size of the stored output of each health check, in bytes."
        )
        .Flag("check_output_max_size")
        .Explain("The minimum is 1.")
        .HasEffect();

    [Setting<ChecksConfig>]
    public static readonly ConfigKey<bool> DiscardOutput = Keys.Bool(
            "discard_check_output",
            false,
            "Discards the output of health checks instead of storing it, which reduces writes on the servers."
        )
        .Reloads()
        .HasEffect();

    [Setting<ChecksConfig>]
    public static readonly ConfigKey<bool> EnableScripts = Keys.Bool(
            "enable_script_checks",
            false,
            "Allows script checks from configuration files and from the HTTP API. Any client that may register a "
                + "check can then run commands on this host, so prefer enable_local_script_checks."
        )
        .Flag("enable-script-checks")
        .HasEffect();

    [Setting<ChecksConfig>]
    public static readonly ConfigKey<bool> EnableLocalScripts = Keys.Bool(
            "enable_local_script_checks",
            false,
            "Allows script checks from configuration files, but not from the HTTP API."
        )
        .Flag("enable-local-script-checks")
        .HasEffect();

    [Setting<ChecksConfig>]
    public static readonly ConfigKey<GoDuration> DeregisterIntervalMin = Keys.Duration(
            "check_deregister_interval_min",
            "1m",
            "The minimum of deregister_critical_service_after. You cannot change this value."
        )
        .Internal()
        .HasEffect();

    [Setting<ChecksConfig>]
    public static readonly ConfigKey<GoDuration> ReapInterval = Keys.Duration(
            "check_reap_interval",
            "30s",
            "How often the agent looks for critical services to deregister. You cannot change this value."
        )
        .Internal()
        .HasEffect();

    [Setting<ChecksConfig>]
    public static readonly ConfigKey<GoDuration> AntiEntropyInterval = Keys.Duration(
            "ae_interval",
            "1m",
            "The time between full anti-entropy syncs. You cannot change this value."
        )
        .Internal()
        .HasEffect();

    public static KeyGroup Group => Keys;
}
