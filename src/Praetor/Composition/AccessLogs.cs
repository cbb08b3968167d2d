using System.Text;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Audit;
using Praetor.Configuration;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Loops;
using Praetor.Model.Audit;
using Praetor.Platform.Logging;
using Praetor.Platform.Loops;
using Praetor.Processes.Self;
using Praetor.Server.Journal;

namespace Praetor.Composition;

/// <summary>The log of denied requests, and the audit log with its files.</summary>
internal sealed partial class AccessLogs : IDisposable
{
    // How long an audit sink may take to flush its queue at shutdown. A healthy disk needs less than a second.
    private static readonly TimeSpan DrainMax = TimeSpan.FromSeconds(10);

    private readonly List<LogFile> _files = [];
    private readonly AuditWriter[] _writers;

    /// <exception cref="IOException">A sink's file cannot be written.</exception>
    public AccessLogs(AuditConfig config, IIdSource ids, ILoggerFactory loggers)
    {
        _writers =
        [
            .. config.Sinks.Select(sink => new AuditWriter(
                sink.Name,
                Open(sink, loggers.CreateLogger<AuditWriter>()),
                TimeProvider.System,
                loggers.CreateLogger<AuditWriter>()
            )),
        ];
        Audit = _writers.Length > 0 ? new AuditLog(_writers, config.Filters, ids, TimeProvider.System) : null;
        if (Audit is { } audit && config.IncludesJournal)
        {
            JournalSink = new(
                audit.HasRoom,
                change => audit.AddUnfiltered(new AuditedChange(change)),
                audit.ReportDroppedChanges,
                index => audit.AddUnfiltered(new AuditedGap(index))
            );
        }

        Denials = new DenialLog(TimeProvider.System, loggers.CreateLogger<DenialLog>());
    }

    /// <summary>Null if the audit log is disabled.</summary>
    public AuditLog? Audit { get; }

    /// <summary>Null unless the audit log includes a server's journal.</summary>
    public JournalSink? JournalSink { get; }

    public DenialLog Denials { get; }

    /// <summary>Each sink has a thread, so that a disk which hangs delays neither requests nor other sinks.</summary>
    public void Run(Background background, CancellationToken stopping)
    {
        foreach (var writer in _writers)
        {
            background.Run("audit", token => RunAsync(writer, token), stopping);
        }
    }

    public void Dispose() => _files.ForEach(file => file.Dispose());

    private static async Task RunAsync(AuditWriter writer, CancellationToken stopping)
    {
        using var deadline = new CancellationTokenSource();
        await using var draining = stopping.Register(() => deadline.CancelAfter(DrainMax));
        try
        {
            await new DedicatedThreads().RunAsync("audit", writer.RunAsync, stopping).WaitAsync(deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            // A blocked write cannot be interrupted, so its thread stays until the process exits.
            writer.ReportUnwritten();
        }
    }

    private Action<string> Open(AuditSink sink, ILogger logger)
    {
        if (sink.Path is "/dev/stdout" or "/dev/stderr")
        {
            var stream = sink.Path == "/dev/stdout" ? StandardStreams.OpenOutputLog() : StandardStreams.OpenErrorLog();
            return text => stream.Write(Encoding.UTF8.GetBytes(text));
        }

        var age = sink.RotateDuration.ToTimeSpan();
        var settings = new LogFileSettings
        {
            Key = $"audit.sink \"{sink.Name}\"",
            Path = sink.Path.EndsWith('/') ? sink.Path + "audit.json" : sink.Path,
            DefaultExtension = "",
            Mode = (UnixFileMode)Convert.ToInt32(sink.Mode.Length > 0 ? sink.Mode : "0600", fromBase: 8),
            CreatesDirectory = true,
            SizeMax = sink.RotateBytes,
            AgeMax = age > TimeSpan.Zero ? age : TimeSpan.MaxValue,
            OldFilesMax = sink.RotateMaxFiles,
        };
        var file = new LogFile(settings, TimeProvider.System);
        _files.Add(file);
        return text =>
        {
            if (file.Write(text) is { } warning)
            {
                LogNotRotated(logger, warning);
            }
        };
    }

    [LoggerMessage(LogLevel.Warning, "The audit log is not rotated: error={Reason}")]
    private static partial void LogNotRotated(ILogger logger, string reason);
}
