using Praetor.Files;
using Praetor.Foundation.Files;
using Praetor.Platform.Files;
using Praetor.RestClient;

namespace Praetor.Renderer.Settings;

/// <summary>
/// Reads the sources of the settings. Later ones win: environment, <c>-config</c> from left to right,
/// <c>CT_LOCAL_CONFIG</c>, flags.
/// </summary>
internal static class SettingSources
{
    /// <param name="flags">The parsed command line.</param>
    /// <param name="variable">Gives an environment variable, or null.</param>
    /// <param name="ignored">
    /// Gets the name of each environment variable that is ignored because its value is invalid, and the reason.
    /// </param>
    /// <exception cref="RendererException">A source cannot be read, or is wrong.</exception>
    public static SettingValues Read(
        RendererFlags flags,
        Func<string, string?> variable,
        Action<string, string> ignored
    )
    {
        var values = FromEnvironment(variable, ignored);
        foreach (var path in flags.ConfigPaths.SelectMany(ListFiles))
        {
            var text = new ConfigFiles().Read(path, out var reason) ?? throw Wrong($"from file: {path}: {reason}");
            values.Add(Named($"from file: {path}", () => SettingFile.Read(text)));
        }

        values.Add(Named("CT_LOCAL_CONFIG", () => SettingFile.Read(variable("CT_LOCAL_CONFIG") ?? "")));
        values.Add(flags.Values);
        return values;
    }

    private static SettingValues FromEnvironment(Func<string, string?> variable, Action<string, string> ignored)
    {
        var values = new SettingValues(SettingTable.Global);
        foreach (var setting in SettingTable.Global)
        {
            foreach (
                var name in setting.Variables.Split(' ', StringSplitOptions.RemoveEmptyEntries).AsEnumerable().Reverse()
            )
            {
                if (ReadVariable(name, setting) is { } value)
                {
                    values.Set(setting.Key, value);
                }
            }
        }

        foreach (var server in (string[])["vault", "nomad"])
        {
            var name = $"{server.ToUpperInvariant()}_SKIP_VERIFY";
            if (ReadVariable(name, new Setting(name, SettingKind.Boolean, Default: "", Help: "")) is bool skips)
            {
                values.Set($"{server}.ssl.verify", !skips);
            }
        }

        return values;

        object? ReadVariable(string name, Setting setting)
        {
            try
            {
                return variable(name)?.Trim() is { Length: > 0 } text ? setting.Parse(text) : null;
            }
            catch (FormatException invalid)
            {
                // As in consul-template, the setting keeps its default. Certificates therefore stay verified.
                ignored(name, invalid.Message);
                return null;
            }
        }
    }

    private static IEnumerable<string> ListFiles(string path)
    {
        try
        {
            return new ConfigFiles().Examine(path, out var reason) switch
            {
                ConfigPathKind.File => [path],
                ConfigPathKind.DirectoryPath =>
                [
                    .. Directory
                        .GetFiles(HostPath.ResolveParents(path), "*", SearchOption.AllDirectories)
                        .Where(static file => !EditorFiles.Contains(file))
                        .OrderBy(
                            // Sort a subdirectory's files at the position of the subdirectory's name.
                            static file =>
                                file.Replace(Path.DirectorySeparatorChar, '\0'),
                            StringComparer.Ordinal
                        ),
                ],
                _ => throw Wrong($"missing file/folder: {path}: stat {path}: {reason}"),
            };
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw Wrong($"failed listing dir: {FileFailure.Opening(path, failure)}");
        }
    }

    private static T Named<T>(string source, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (FormatException wrong)
        {
            throw Wrong($"{source}: {wrong.Message}");
        }
    }

    private static RendererException Wrong(string message) => new(message, ExitCode.BadConfiguration);
}
