using System.Text.Json;
using DiffPlex.Renderer;
using Praetor.Cli.Output;
using Praetor.Model.Json;

namespace Praetor.Apply;

/// <summary>Prints a plan for people or for programs. It never prints a secret.</summary>
internal sealed class PlanReport(Plan plan, bool showsValues)
{
    public static void WriteUnmanaged(CommandOutput output, Plan plan)
    {
        if (plan.Unmanaged.Count == 0)
        {
            return;
        }

        output.WriteLine(
            $"These objects are covered, but have no file. To keep them, run \"praetor export\". To delete them, add these lines to {PruneList.FileName}:"
        );
        foreach (var item in plan.Unmanaged)
        {
            output.WriteLine(PruneList.FormatLine(item));
        }
    }

    public static string Summarize(Plan plan, string form)
    {
        string[] actions = ["create", "update", "delete"];
        var counts = actions.Select(action =>
            $"{plan.Changes.Count(it => it.Action == action)} {form.Replace("ACTION", action, StringComparison.Ordinal)}"
        );
        return plan is { Changes: [], Unmanaged: [] }
            ? "The cluster matches the directory."
            : $"{string.Join(", ", counts)}, {plan.Unmanaged.Count} without a file.";
    }

    public void WriteText(CommandOutput output)
    {
        foreach (var change in plan.Changes)
        {
            output.WriteLine($"{change.Action} {Columns.Printable(change.Subject.Path)}");
            foreach (var line in ListDetails(change))
            {
                output.WriteLine($"    {string.Join('\t', line.Split('\t').Select(Columns.Printable))}");
            }
        }

        WriteUnmanaged(output, plan);
        output.WriteLine(Summarize(plan, "to ACTION"));
    }

    public void WriteJson(CommandOutput output, string datacenter, IReadOnlyList<string> warnings)
    {
        using var json = new Utf8JsonWriter(output.Unbuffered, GoJson.Pretty);
        json.WriteStartObject();
        json.WriteString("Datacenter", datacenter);
        json.WriteStartArray("Changes");
        foreach (var change in plan.Changes)
        {
            json.WriteStartObject();
            json.WriteString("Action", change.Action);
            json.WriteString("Object", change.Subject.Path);
            json.WriteString("File", change.Subject.File);
            WriteTexts(json, "Details", ListDetails(change));
            json.WriteEndObject();
        }

        json.WriteEndArray();
        WriteTexts(json, "Unmanaged", plan.Unmanaged.Select(static it => it.Path));
        WriteTexts(json, "Warnings", warnings);
        json.WriteEndObject();
        json.Flush();
        output.WriteLine("");
    }

    private static void WriteTexts(Utf8JsonWriter json, string name, IEnumerable<string> texts)
    {
        json.WriteStartArray(name);
        foreach (var text in texts)
        {
            json.WriteStringValue(text);
        }

        json.WriteEndArray();
    }

    private IEnumerable<string> ListDetails(Change change)
    {
        var (item, stored) = (change.Subject, change.Stored);
        if (change.IsDeletion)
        {
            return item.Type == ObjectType.AuthMethods
                ? ["This also deletes all tokens from logins with this auth method."]
                : [];
        }

        if (stored is null)
        {
            return Describe(item).TrimEnd('\n').Split('\n').Select(static it => $"+{it}");
        }

        var diff = UnidiffRenderer.GenerateUnidiff(Describe(stored), Describe(item), ignoreWhitespace: false);
        if (diff.Length > 0)
        {
            // The first two lines name the files.
            return diff.TrimEnd('\r', '\n').Split(Environment.NewLine).Skip(2);
        }

        return item.Type == ObjectType.Kv && !showsValues
            ? ["The value differs. To see it, pass -show-values."]
            : ["A secret, a binary value or a line ending differs."];
    }

    private string Describe(ManagedObject item) =>
        item.Type == ObjectType.Kv
            ? $"{item.Value.Length} bytes{(item.Flags > 0 ? $", flags {item.Flags}" : "")}\n{(showsValues ? item.Type.Describe(item) : "")}"
            : item.Type.Describe(item);
}
