using Praetor.Files;
using Praetor.Foundation.Files;
using Praetor.Foundation.Text;
using Praetor.Renderer.Commands;
using Praetor.RestClient;
using Praetor.Templates;

namespace Praetor.Renderer.Settings;

/// <summary>One <c>template</c> block, with the global settings as defaults and with its source text loaded.</summary>
internal sealed class TemplateSettings
{
    /// <param name="own">The block.</param>
    /// <param name="global">The global settings.</param>
    /// <exception cref="RendererException">
    /// The block does not have exactly one of <c>source</c> and <c>contents</c>, or the source cannot be read.
    /// </exception>
    public TemplateSettings(SettingValues own, SettingValues global)
    {
        if (
            own.Text("source").Contains('\0', StringComparison.Ordinal)
            || own.Text("destination").Contains('\0', StringComparison.Ordinal)
        )
        {
            throw new RendererException("template: 'source' and 'destination' must not contain a NUL character");
        }

        Name = own.Text("source") is { Length: > 0 } source ? source : "(dynamic)";
        Text = ReadText(own.Text("source"), own.Text("contents"));
        Options = new TemplateOptions
        {
            LeftDelimiter = ChooseFirst(own.Text("left_delimiter"), global.Text("default_delimiters.left"), "{{"),
            RightDelimiter = ChooseFirst(own.Text("right_delimiter"), global.Text("default_delimiters.right"), "}}"),
            MissingKey = own.Truth("error_on_missing_key") ? MissingKey.Error : MissingKey.Zero,
        };
        Destination = own.Text("destination");
        CreatesDirectories = own.Truth("create_dest_dirs");
        Mode = own.Get<UnixFileMode>("perms") is not UnixFileMode.None and var mode ? mode : null;
        (User, Group) = (own.Text("user"), own.Text("group"));
        KeepsBackup = own.Truth("backup");
        Wait = own.Get("wait", global.Get<WaitRange>("wait"));
        IsErrorFatal = own.Get("error_fatal", global.Truth("template_error_fatal"));
        DeniedFunctions = own.List("function_denylist");
        Sandbox = own.Text("sandbox_path");

        var timeout = own.Get("exec.timeout", own.Duration("command_timeout"));
        Command = own.Truth("exec.enabled")
            ? CommandSettings.Create(own.Get("exec.command", own.List("command")), timeout, own)
            : null;
        // A validation always needs a timeout, because a command without one is not awaited.
        Validation = CommandSettings.Create(
            own.Get("validate_command", global.List("validate_command")),
            timeout > TimeSpan.Zero ? timeout : TimeSpan.FromSeconds(30),
            own
        );
    }

    /// <summary>The path of the source, or <c>(dynamic)</c>; for messages.</summary>
    public string Name { get; }

    public string Text { get; }

    public TemplateOptions Options { get; }

    public string Destination { get; }

    public bool CreatesDirectories { get; }

    /// <summary>Null keeps the mode of the old file.</summary>
    public UnixFileMode? Mode { get; }

    /// <summary>A name or a number; empty keeps that of the old file.</summary>
    public string User { get; }

    /// <inheritdoc cref="User"/>
    public string Group { get; }

    public bool KeepsBackup { get; }

    public WaitRange Wait { get; }

    public bool IsErrorFatal { get; }

    public IReadOnlyList<string> DeniedFunctions { get; }

    /// <summary>The directory to which the <c>file</c> function is restricted. Empty for no restriction.</summary>
    public string Sandbox { get; }

    /// <summary>Runs after the file has changed; null for none.</summary>
    public CommandSettings? Command { get; }

    /// <summary>Must accept the changed file; null for none.</summary>
    public CommandSettings? Validation { get; }

    /// <summary>Source and destination, as messages name them.</summary>
    public override string ToString() => $"{GoQuote.Quote(Name)} => {GoQuote.Quote(Destination)}";

    private static string ChooseFirst(params string[] texts) => texts.First(static text => text.Length > 0);

    /// <summary>A template may produce a file in any encoding, so it is bytes unless it has a byte order mark.</summary>
    private static string ReadSource(string path)
    {
        using var file = HostFile.OpenRead(path);
        var bytes = UserInput.ReadBytes(file, path);
        return bytes is [0xef, 0xbb, 0xbf, ..] or [0xff, 0xfe, ..] or [0xfe, 0xff, ..]
            ? UserInput.ToTextKeepingLineEnds(bytes, path)
            : GoString.FromBytes(bytes);
    }

    private static string ReadText(string source, string contents)
    {
        try
        {
            return (source, contents) switch
            {
                ("", "") => throw new RendererException("template: must specify exactly one of 'source' or 'contents'"),
                ("", _) => contents,
                (_, "") => ReadSource(source),
                _ => throw new RendererException("template: cannot specify both 'source' and 'contents'"),
            };
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new RendererException($"failed to read template: {FileFailure.Opening(source, failure)}");
        }
    }
}
