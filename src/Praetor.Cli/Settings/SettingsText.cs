using Praetor.Foundation.Text;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Journal;
using Praetor.Model.Settings;

namespace Praetor.Cli.Settings;

/// <summary>Describes each setting in one line, both after a change and in <c>settings show</c>.</summary>
internal static class SettingsText
{
    public static string Format(BackupSettings backups)
    {
        var plan = backups.Plan;
        var kept = plan.Retain == 0 ? "all" : $"the last {plan.Retain}";
        var stored = plan.Location.Length == 0 ? "off" : $"every {plan.Interval} to {plan.Location}, keeping {kept}";
        var line =
            backups.LocalLocation.Length == 0
                ? $"Backups: {stored}"
                : $"Backups: {stored}. The leader's configuration overrides this with backups to {backups.LocalLocation}";
        line += backups.Encrypted ? ". Backups are encrypted for the recovery key" : "";
        return backups.Paused ? $"{line}. Backups are paused until you run `praetor settings backups -resume`" : line;
    }

    public static string Format(JournalPrefixes prefixes)
    {
        if (prefixes.Keep is null or [])
        {
            return "Journal: keeps no old values";
        }

        var exceptions = prefixes.Except is null or [] ? "" : $", except under {FormatList(prefixes.Except)}";
        return $"Journal: keeps old values under {FormatList(prefixes.Keep)}{exceptions}";
    }

    public static string Describe(ExternalCheckReport report) =>
        report.Networks is { Count: > 0 } networks
            ? $"External checks: the servers may probe {string.Join(", ", networks)}"
            : "External checks: off";

    private static string FormatList(IEnumerable<string> prefixes) =>
        string.Join(' ', prefixes.Select(static it => GoQuote.QuoteWhole(it)));
}
