using System.Text.Json;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Migration.Findings;
using Praetor.Model.Json;
using static System.FormattableString;

namespace Praetor.Migration;

/// <summary>The output and the exit code of <c>migrate check</c>.</summary>
/// <param name="hasFiles">Whether the operator has named configuration files.</param>
internal sealed class MigrationReport(IReadOnlyList<Finding> findings, bool hasFiles)
{
    // As in `status`, 1 means that the command could not run, and 3 is worse than 2.
    private const int Incomplete = 2;
    private const int WouldBreak = 3;

    public int ExitCode
    {
        get
        {
            if (CountFindings(Severity.WouldBreak) > 0)
            {
                return WouldBreak;
            }

            return CountFindings(Severity.NotChecked) > 0 ? Incomplete : ExitCodes.Success;
        }
    }

    /// <summary>
    /// Prints the findings, the fixed caveats and the totals. Findings that differ only in their subject are printed
    /// together.
    /// </summary>
    public void WriteText(CommandOutput output)
    {
        foreach (var group in findings.GroupBy(static it => (it.Severity, it.Problem, it.Remedy)))
        {
            foreach (var finding in group)
            {
                output.WriteLine($"{GetNames(finding.Severity).Text}: {OneLine(finding.Subject)}");
            }

            output.WriteLine($"  Reason: {OneLine(group.Key.Problem)}");
            output.WriteLine($"  Remedy: {OneLine(group.Key.Remedy)}");
            output.WriteLine("");
        }

        output.WriteLine("This command cannot check the following. The pages are in docs/compatibility.");
        foreach (var item in NotCheckable.All)
        {
            output.WriteLine($"  - {item.Subject} ({item.Page}): {item.Advice}");
        }

        output.WriteLine("");
        output.WriteLine("Check the items of that list yourself. The totals below count only this cluster's findings.");
        if (!hasFiles)
        {
            output.WriteLine(
                "No configuration files were checked. To check them, pass the agent's configuration directory."
            );
        }

        output.WriteLine(
            Invariant(
                $"Would break: {CountFindings(Severity.WouldBreak)}. Behaves differently: {CountFindings(Severity.BehavesDifferently)}. Not checked: {CountFindings(Severity.NotChecked)}."
            )
        );
        if (CountFindings(Severity.NotChecked) > 0)
        {
            output.WriteLine("The check is incomplete. What was not checked may also break.");
        }
    }

    public void WriteJson(CommandOutput output)
    {
        using var json = new Utf8JsonWriter(output.Unbuffered, GoJson.Pretty);
        json.WriteStartObject();
        json.WriteBoolean("ConfigurationFilesChecked", hasFiles);
        json.WriteStartArray("Findings");
        foreach (var finding in findings)
        {
            json.WriteStartObject();
            json.WriteString("Severity", GetNames(finding.Severity).Json);
            json.WriteString("Area", finding.Area);
            json.WriteString("Subject", finding.Subject);
            json.WriteString("Reason", finding.Problem);
            json.WriteString("Remedy", finding.Remedy);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteStartArray("NotCheckable");
        foreach (var item in NotCheckable.All)
        {
            json.WriteStartObject();
            json.WriteString("Subject", item.Subject);
            json.WriteString("Advice", item.Advice);
            json.WriteString("Page", $"docs/compatibility/{item.Page}");
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
        json.Flush();
        output.WriteLine("");
    }

    private int CountFindings(Severity severity) => findings.Count(it => it.Severity == severity);

    private static (string Text, string Json) GetNames(Severity severity) =>
        severity switch
        {
            Severity.WouldBreak => ("WOULD BREAK", "would-break"),
            Severity.BehavesDifferently => ("BEHAVES DIFFERENTLY", "behaves-differently"),
            _ => ("NOT CHECKED", "not-checked"),
        };

    /// <summary>
    /// Converts the text to one printable line, because validation errors span several lines and any client can put
    /// control characters into a name.
    /// </summary>
    private static string OneLine(string text) =>
        Columns.Printable(string.Join(' ', text.Split(['\n', '\t'], StringSplitOptions.RemoveEmptyEntries)));
}
