using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Praetor.Configuration;
using Praetor.Foundation.Logging;
using Praetor.Platform.Logging;

namespace Praetor.Logging;

/// <summary>
/// Writes the agent's log in Consul's format to standard output, and optionally to a file and syslog. As in Consul,
/// standard output is buffered until the startup banner has been printed.
/// </summary>
internal sealed class AgentLog : ILoggerProvider
{
    // More lines than a start logs before its banner. Above this limit, the oldest lines are dropped.
    private const int HeldMax = 10_000;

    private const string KestrelName = "agent.kestrel";

    // How often a full disk or a missing syslog daemon is reported.
    private static readonly TimeSpan FailureInterval = TimeSpan.FromMinutes(1);

    private readonly TextWriter _output;
    private readonly TimeProvider _time;
    private readonly bool _asJson;
    private readonly LogFile? _file;
    private readonly Syslog? _syslog;
    private readonly RateLimitedLog _failures;

    // Entries below this are not written.
    private volatile LogLevel _levelMin;

    // Guards _held, _failures and the order of lines in all outputs.
    private readonly Lock _gate = new();
    private Queue<string>? _held = new();

    /// <param name="output">Standard output.</param>
    /// <param name="config">The level, the format and the additional outputs.</param>
    /// <param name="time">The clock of the entries.</param>
    /// <exception cref="IOException">The log file cannot be written.</exception>
    public AgentLog(TextWriter output, LoggingConfig config, TimeProvider time)
    {
        _output = output;
        _time = time;
        _asJson = config.Json;
        _failures = new RateLimitedLog(time, FailureInterval);
        Apply(config);
        _file = config.File.Length > 0 ? new LogFile(FileSettings(config), time) : null;
        _syslog =
            config.EnableSyslog && SyslogFacility.ParseNumber(config.SyslogFacility) is { } facility
                ? new Syslog(facility, time)
                : null;
    }

    /// <summary>The clients that read the log while the agent runs.</summary>
    public LogSubscribers Subscribers { get; } = new();

    /// <summary>Applies the log level of a reloaded configuration.</summary>
    public void Apply(LoggingConfig config) => _levelMin = LogLevels.Find(config.Level) ?? LogLevel.Information;

    /// <summary>Prints the banner and the buffered lines, and stops buffering.</summary>
    public void Open(string banner)
    {
        lock (_gate)
        {
            Print(banner + string.Concat(_held ?? []));
            _held = null;
        }
    }

    /// <summary>Returns true if a write in progress does not finish within the timeout.</summary>
    public bool HangsFor(TimeSpan time)
    {
        if (!_gate.TryEnter(time))
        {
            return true;
        }

        _gate.Exit();
        return false;
    }

    public ILogger CreateLogger(string categoryName) => new Logger(this, ToLoggerName(categoryName));

    public void Dispose()
    {
        Open(banner: "");
        _file?.Dispose();
        _syslog?.Dispose();
    }

    private static LogFileSettings FileSettings(LoggingConfig config) =>
        new()
        {
            Path = config.File,
            SizeMax = config.RotateBytes,
            AgeMax = config.RotateDuration.ToTimeSpan(),
            OldFilesMax = config.RotateMaxFiles,
        };

    /// <summary>
    /// Maps a log category to Consul's logger name, such as <c>agent</c>, <c>agent.server</c>, <c>agent.http</c>.
    /// </summary>
    private static string ToLoggerName(string category)
    {
        var parts = category.Split('.');
        return parts is ["Praetor", var project, ..]
            ? project is "Agent" or "Composition" or "Foundation" or "Platform" || parts.Length == 2
                ? "agent"
                : ProjectName(project)
            : "agent." + parts[^1].ToLowerInvariant();
    }

    private static string ProjectName(string project) =>
        project switch
        {
            "Consensus" => "agent.server.raft",
            "State" => "agent.server.fsm",
            _ => "agent." + project.ToLowerInvariant(),
        };

    private void Write(LogLevel level, string line)
    {
        lock (_gate)
        {
            WriteToOutput(line);
            WriteToFile(line);
            WriteToSyslog(level, line);
        }
    }

    private void WriteToFile(string line)
    {
        try
        {
            if (_file?.Write(line) is { } warning)
            {
                WriteOwnEntry(LogLevel.Warning, warning);
            }
        }
        catch (IOException failure)
        {
            ReportLoss("log_file", failure.Message);
        }
    }

    private void WriteToSyslog(LogLevel level, string line)
    {
        try
        {
            _syslog?.Send(Syslog.ToSeverity(level), line);
        }
        catch (SocketException failure)
        {
            ReportLoss("syslog", failure.Message);
        }
    }

    /// <summary>Reports a failed output without stopping the agent. Standard output still has the log entry.</summary>
    private void ReportLoss(string missingIn, string reason)
    {
        if (_failures.IsDue(out _))
        {
            WriteOwnEntry(LogLevel.Error, $"Log entries are missing in {missingIn}: error={LogFields.Quoted(reason)}");
        }
    }

    private void WriteOwnEntry(LogLevel level, string message)
    {
        var text = new LogFields(message, []);
        WriteToOutput(
            _asJson
                ? LogLine.Json(_time.GetUtcNow(), level, "agent", text, error: null)
                : LogLine.Text(_time.GetUtcNow(), level, "agent", text, error: null)
        );
    }

    private void WriteToOutput(string line)
    {
        if (_held is null)
        {
            Print(line);
            return;
        }

        if (_held.Count == HeldMax)
        {
            _held.Dequeue();
        }

        _held.Enqueue(line);
    }

    private void Print(string text)
    {
        try
        {
            _output.Write(text);
            _output.Flush();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // Standard output is closed, or its disk is full. Drop the text, so that logging does not fail the caller.
        }
    }

    private sealed class Logger(AgentLog log, string name) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) =>
            logLevel != LogLevel.None && (logLevel >= log._levelMin || logLevel >= log.Subscribers.LevelMin);

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            // Kestrel logs an error if a client disconnects during a response on a stream-based connection (TLS or
            // gRPC).
            if (name == KestrelName && exception is IOException)
            {
                logLevel = LogLevel.Debug;
            }

            if (!IsEnabled(logLevel))
            {
                return;
            }

            var now = log._time.GetUtcNow();
            var entry = new LogFields(
                formatter(state, exception),
                state as IReadOnlyList<KeyValuePair<string, object?>> ?? []
            );
            string Format(bool asJson) =>
                asJson
                    ? LogLine.Json(now, logLevel, name, entry, exception)
                    : LogLine.Text(now, logLevel, name, entry, exception);

            if (logLevel >= log._levelMin)
            {
                log.Write(logLevel, Format(log._asJson));
            }

            log.Subscribers.Offer(logLevel, Format);
        }
    }
}
