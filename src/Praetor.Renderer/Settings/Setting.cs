using Praetor.Foundation.Text;

namespace Praetor.Renderer.Settings;

/// <summary>The kinds of values, each with the C# type that holds it.</summary>
internal enum SettingKind
{
    /// <summary>A <c>string</c>.</summary>
    Text,

    /// <summary>A <c>bool</c>.</summary>
    Boolean,

    /// <summary>A <c>long</c>.</summary>
    Integer,

    /// <summary>A <c>double</c>.</summary>
    Fraction,

    /// <summary>A <see cref="TimeSpan"/>.</summary>
    Duration,

    /// <summary>The signal's number as an <c>int</c>; 0 for none.</summary>
    Signal,

    /// <summary>A <see cref="UnixFileMode"/>.</summary>
    Mode,

    /// <summary>The name or number of a user or group, as a <c>string</c>.</summary>
    Owner,

    /// <summary>A <c>string[]</c>, to which later sources add.</summary>
    List,

    /// <summary>A <c>string[]</c>: one line, or a program and its arguments.</summary>
    Command,

    /// <summary>A <see cref="WaitRange"/>.</summary>
    Wait,
}

/// <summary>
/// One setting, declared once for configuration files, flags, environment variables and the reference page.
/// </summary>
/// <param name="Key">The path in a configuration file, with dots between the blocks.</param>
/// <param name="Kind">Decides how values are read.</param>
/// <param name="Default">The default in flag syntax. Empty means the kind's zero value.</param>
/// <param name="Help">One or more sentences.</param>
internal sealed record Setting(string Key, SettingKind Kind, string Default, string Help)
{
    /// <summary>The names of its flags, separated by spaces.</summary>
    public string Flags { get; init; } = "";

    /// <summary>The names of its environment variables, separated by spaces. The first that is set counts.</summary>
    public string Variables { get; init; } = "";

    /// <summary>An older name of the last part of the key; empty if there is none.</summary>
    public string OldName { get; init; } = "";

    /// <summary>Whether the setting is ignored with a warning.</summary>
    public bool HasNoEffect { get; init; }

    /// <summary>The value where no source gives one.</summary>
    public object DefaultValue =>
        Default.Length > 0 || Kind is SettingKind.Text or SettingKind.Owner or SettingKind.Signal ? Parse(Default)
        : Kind is SettingKind.List or SettingKind.Command ? Array.Empty<string>()
        : Parse("0");

    /// <summary>The value of a flag, of an environment variable, or of a string in a file.</summary>
    /// <exception cref="FormatException">The text is not a valid value of this kind.</exception>
    public object Parse(string text) =>
        Kind switch
        {
            SettingKind.Boolean => Checked("ParseBool", text, GoNumber.ParseBool(text, out var truth), truth),
            SettingKind.Integer => Checked("ParseInt", text, GoNumber.ParseInteger(text, out var whole), whole),
            SettingKind.Fraction => Checked("ParseFloat", text, GoNumber.ParseFloat(text, out var share), share),
            SettingKind.Duration => ParseDuration(text),
            SettingKind.Signal => SignalNames.ParseNumber(text),
            SettingKind.Mode => ParseMode(text),
            SettingKind.List or SettingKind.Command => new[] { text },
            SettingKind.Wait => WaitRange.Parse(text),
            _ => text,
        };

    /// <exception cref="FormatException">The text is not a Go duration.</exception>
    public static TimeSpan ParseDuration(string text)
    {
        if (!GoDuration.TryParse(text, out var duration, out var error))
        {
            throw new FormatException(error);
        }

        return duration < GoDuration.Zero ? TimeSpan.Zero : duration.ToTimeout();
    }

    /// <exception cref="FormatException">The text is not an octal number.</exception>
    public static UnixFileMode ParseMode(string text) =>
        (UnixFileMode)(Checked("ParseUint", text, GoNumber.ParseUnsigned(text, 8, out var bits), bits) & 0xfff);

    /// <summary>The usual flag of a key: its words with dashes, without <c>enabled</c> and <c>command</c>.</summary>
    public static string ToFlagName(string key) =>
        string.Join('-', key.Split('.', '_').Where(static word => word is not ("enabled" or "command")));

    private static T Checked<T>(string function, string text, GoNumberFault fault, T value) =>
        fault == GoNumberFault.None ? value : throw new FormatException(GoNumber.Describe(function, text, fault));
}
