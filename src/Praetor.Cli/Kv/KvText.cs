using System.Globalization;
using System.Text;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Model.Kv;

namespace Praetor.Cli.Kv;

/// <summary>Entries of the KV store as the commands show them.</summary>
internal static class KvText
{
    /// <summary>
    /// The key without a leading slash: users write keys like paths, but no key begins with a slash.
    /// </summary>
    public static string WithoutSlash(string key) => key.StartsWith('/') ? key[1..] : key;

    /// <summary>The value as it is shown.</summary>
    public static ReadOnlySpan<byte> Shown(DirEntry entry, bool asBase64) =>
        asBase64 ? Encoding.ASCII.GetBytes(Convert.ToBase64String(entry.Value ?? [])) : entry.Value;

    /// <summary>One line for each of an entry's fields.</summary>
    public static void WriteDetailed(CommandOutput output, DirEntry entry, bool asBase64)
    {
        WriteMetadata(output, entry);
        WriteName(output, "Value");
        output.Write(Shown(entry, asBase64));
        output.WriteLine("");
    }

    /// <summary>One line for each of an entry's fields except its value.</summary>
    public static void WriteMetadata(CommandOutput output, DirEntry entry)
    {
        WriteName(output, "CreateIndex");
        output.WriteLine(entry.CreateIndex.ToString(CultureInfo.InvariantCulture));
        if (entry.ExpiresAt is { } deadline)
        {
            WriteName(output, "ExpiresAt");
            output.WriteLine(deadline.ToString());
        }

        WriteName(output, "Flags");
        output.WriteLine(entry.Flags.ToString(CultureInfo.InvariantCulture));
        WriteName(output, "Key");
        output.Write(entry.Key.Span);
        output.WriteLine("");
        WriteName(output, "LockIndex");
        output.WriteLine(entry.LockIndex.ToString(CultureInfo.InvariantCulture));
        WriteName(output, "ModifyIndex");
        output.WriteLine(entry.ModifyIndex.ToString(CultureInfo.InvariantCulture));
        WriteName(output, "Session");
        output.WriteLine(entry.Session.Length == 0 ? "-" : entry.Session);
    }

    /// <summary>Prints a message of success, and returns the exit code for it.</summary>
    public static int Succeed(CommandContext context, string what)
    {
        context.Output.WriteLine($"Success! {what}");
        return ExitCodes.Success;
    }

    /// <summary>Pads to the longest name, which has eleven letters, plus six spaces.</summary>
    private static void WriteName(CommandOutput output, string name) => output.Write(name.PadRight(17));
}
