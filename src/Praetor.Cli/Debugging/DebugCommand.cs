using System.Formats.Tar;
using System.Globalization;
using System.IO.Compression;
using System.Text.Json;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.RestClient;

namespace Praetor.Cli.Debugging;

/// <summary>Collects an agent's debug data for a while, and packs it into an archive: <c>debug</c>.</summary>
internal sealed class DebugCommand : ApiCommand
{
    private static readonly GoDuration DurationMin = GoDuration.FromSeconds(10);
    private static readonly GoDuration IntervalMin = GoDuration.FromSeconds(5);

    // The timers of .NET last for at most 49 days.
    private static readonly GoDuration DurationMax = GoDuration.From(TimeSpan.FromDays(40));

    private readonly GoFlag<bool> _archive;
    private readonly GoFlag<IReadOnlyList<string>> _capture;
    private readonly GoFlag<GoDuration> _duration;
    private readonly GoFlag<GoDuration> _interval;
    private readonly GoFlag<string> _output;
    private readonly GoFlag<string> _since;

    public DebugCommand()
        : base(HttpFlagKinds.Client)
    {
        _archive = Flags.AddBool(
            "archive",
            true,
            "Packs the files into a .tar.gz archive, and deletes the output directory."
        );
        _capture = Flags.AddList(
            "capture",
            $"The data to collect: {string.Join(", ", DebugTargets.All)}. May be repeated. By default, everything "
                + "is collected."
        );
        _duration = Flags.AddDuration(
            "duration",
            GoDuration.FromSeconds(300),
            "How long to collect data. The minimum is 10s."
        );
        _interval = Flags.AddDuration(
            "interval",
            GoDuration.FromSeconds(30),
            "How often to take profiles. The minimum is 5s."
        );
        _output = Flags.AddString(
            "output",
            "",
            "The output directory. The archive has the same name, followed by .tar.gz."
        );
        _since = Flags.AddString(
            "since",
            "",
            "Exists for compatibility with hcdiag. With any value, the command collects only the current state "
                + "and exits immediately."
        );
    }

    protected override string Usage => "praetor debug [options]";

    protected override bool RepeatsFlagError => true;

    protected override string Description =>
        """
            Collects an agent's logs, metrics, profiles, configuration, host details and
            member list for a bug report. Press Ctrl-C to stop early.

            The archive contains no ACL tokens or keys, but it does contain names and
            addresses. Review it before you share it.

                $ praetor debug -duration=1m -interval=10s
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var targets = DebugTargets.Parse(_capture.Value, out var unknown);
        var now = context.Clock.GetUtcNow().ToString("yyyy-MM-dd'T'HH-mm-ss'Z'", CultureInfo.InvariantCulture);
        var directoryPath = _output.IsSet ? Path.TrimEndingDirectorySeparator(_output.Value) : $"consul-debug-{now}";
        if (Validate(arguments, unknown, directoryPath) is { } fault)
        {
            return Fail(context, fault);
        }

        return await RequestAsync(
            context,
            "Capture validation failed: error querying target agent",
            client => RecordAsync(context, client, directoryPath, targets, cancellationToken)
        );
    }

    private string? Validate(IReadOnlyList<string> arguments, string? unknownTarget, string directory)
    {
        if (arguments.Count > 0)
        {
            return "Too many arguments: debug takes none";
        }

        if (directory.Length == 0)
        {
            return "Capture validation failed: -output must not be empty";
        }

        if (unknownTarget is not null)
        {
            return $"Capture validation failed: unknown target {GoQuote.Quote(unknownTarget)}";
        }

        if (_duration.Value < DurationMin)
        {
            return $"Capture validation failed: duration must be longer than {DurationMin}";
        }

        if (_duration.Value > DurationMax)
        {
            return $"Capture validation failed: duration must not be longer than {DurationMax}";
        }

        if (_interval.Value < IntervalMin)
        {
            return $"Capture validation failed: interval must be longer than {IntervalMin}";
        }

        if (_duration.Value < _interval.Value)
        {
            return $"Capture validation failed: duration ({_duration.Value}) must be longer than interval ({_interval.Value})";
        }

        if (Path.Exists(HostPath.ResolveIfPossible(directory)))
        {
            return $"Capture validation failed: output directory already exists: {directory}";
        }

        if (_archive.Value && Path.Exists(HostPath.ResolveIfPossible(GetArchivePath(directory))))
        {
            return $"Capture validation failed: output archive already exists: {GetArchivePath(directory)}";
        }

        return null;
    }

    private async Task<int> RecordAsync(
        CommandContext context,
        ApiClient client,
        string directoryPath,
        IReadOnlyList<string> targets,
        CancellationToken cancellationToken
    )
    {
        var version = (await client.Agent.SelfAsync(cancellationToken)).Config.Version;
        using var ended = new EndSignal(context, cancellationToken);
        try
        {
            Report("==> Starting debugger and capturing static information...");
            Report($"     Agent Version: '{version}'");
            Report($"          Interval: '{_interval.Value}'");
            Report($"          Duration: '{_duration.Value}'");
            Report($"            Output: '{(_archive.Value ? GetArchivePath(directoryPath) : directoryPath)}'");
            Report($"           Capture: '{string.Join(", ", targets)}'");
            directoryPath = HostPath.ResolveParents(directoryPath);
            HostFile.CreateDirectory(directoryPath, FileModes.PrivateDirectory);
            var capture = new DebugCapture(client, directoryPath, targets, context.Clock, Report);
            await capture.RecordClusterDetailsAsync(ended.Token);
            if (_since.Value.Length > 0)
            {
                Report("Not captured: logs, metrics and profiles of the past (-since), which the agent does not keep");
            }
            else if (targets.Any(DebugTargets.TakesTime))
            {
                await capture.RecordEventsAsync(
                    _duration.Value.ToTimeSpan(),
                    _interval.Value.ToTimeSpan(),
                    ended.Token
                );
            }

            WriteIndex(directoryPath, version, targets);
            if (!_archive.Value)
            {
                Report($"Saved debug directory: {directoryPath}");
                return ExitCodes.Success;
            }

            await ArchiveAsync(directoryPath, cancellationToken);
            Report($"Saved debug archive: {GetArchivePath(directoryPath)}");
            return ExitCodes.Success;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return Fail(context, $"Error while writing {directoryPath}: {failure.Message}");
        }

        void Report(string line)
        {
            context.Output.WriteLine(line);
            context.Output.Flush();
        }
    }

    private static string GetArchivePath(string directoryPath) => directoryPath + ".tar.gz";

    /// <summary>Writes <c>index.json</c>, which describes the capture.</summary>
    private void WriteIndex(string directoryPath, string version, IReadOnlyList<string> targets)
    {
        using var file = HostFile.Open(
            Path.Combine(directoryPath, "index.json"),
            FileModes.ForWriting(FileMode.Create, FileModes.Private)
        );
        using var json = new Utf8JsonWriter(file, new JsonWriterOptions { Indented = true });
        json.WriteStartObject();
        json.WriteNumber("Version", 1);
        json.WriteString("AgentVersion", version);
        json.WriteString("Interval", _interval.Value.ToString());
        json.WriteString("Duration", _duration.Value.ToString());
        json.WriteStartArray("Targets");
        foreach (var target in targets)
        {
            json.WriteStringValue(target);
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private static async Task ArchiveAsync(string directoryPath, CancellationToken cancellationToken)
    {
        await using (
            var file = HostFile.Open(
                GetArchivePath(directoryPath),
                FileModes.ForWriting(FileMode.CreateNew, FileModes.Private)
            )
        )
        await using (var compressed = new GZipStream(file, CompressionLevel.Optimal))
        {
            await TarFile.CreateFromDirectoryAsync(
                directoryPath,
                compressed,
                includeBaseDirectory: true,
                cancellationToken
            );
        }

        Directory.Delete(directoryPath, recursive: true);
    }
}
