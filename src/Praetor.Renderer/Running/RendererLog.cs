using System.Globalization;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Platform.Logging;
using Praetor.Renderer.Settings;

namespace Praetor.Renderer.Running;

/// <summary>
/// Writes lines in consul-template's format to standard error, and to the file and syslog of the settings. Thread-safe.
/// </summary>
internal sealed partial class RendererLog(Stream standardError, TimeProvider time) : ILogger<Background>, IDisposable
{
    // In the order of LogLevel.
    private static readonly string[] Levels = ["TRACE", "DEBUG", "INFO", "WARN", "ERR"];

    private LogLevel _level = LogLevel.Warning;

    // Guards the outputs.
    private readonly Lock _gate = new();
    private LogFile? _file;
    private Syslog? _syslog;

    /// <summary>Replaces the level and the outputs. No other task may log during this call.</summary>
    /// <exception cref="RendererException">A setting is wrong, or the file cannot be opened.</exception>
    public void Configure(SettingValues values, bool writesFile = true)
    {
        var name = values.Text("log_level").ToUpperInvariant();
        _level = Array.IndexOf(Levels, name) is >= 0 and var level
            ? (LogLevel)level
            : throw Wrong($"invalid log level {GoQuote.Quote(name)}, valid log levels are {string.Join(", ", Levels)}");
        Dispose();
        _file = writesFile && values.Text("log_file.path") is { Length: > 0 } path ? OpenFile(path, values) : null;
        if (values.IsOn("syslog"))
        {
            var facility = values.Text("syslog.facility");
            _syslog = new Syslog(
                SyslogFacility.ParseNumber(facility) ?? throw Wrong($"invalid syslog facility: {facility}"),
                time
            )
            {
                Tag = values.Text("syslog.name"),
            };
        }
    }

    public bool IsEnabled(LogLevel logLevel) => logLevel >= _level;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    )
    {
        var name = Levels[Math.Min((int)logLevel, Levels.Length - 1)];
        var message = Escaped(formatter(state, exception) + (exception is null ? "" : $"\n{exception}"));
        var line = string.Create(
            CultureInfo.InvariantCulture,
            $"{time.GetUtcNow():yyyy-MM-dd'T'HH:mm:ss.fff'Z'} [{name}] {message}\n"
        );
        string? warning = null;
        lock (_gate)
        {
            Attempt(() => standardError.Write(GoString.ToBytes(line)));
            Attempt(() => warning = _file?.Write(line));
            Attempt(() => _syslog?.Send(Syslog.ToSeverity(logLevel), message));
        }

        if (warning is not null)
        {
            this.LogNotRotated(warning);
        }
    }

    /// <summary>
    /// Escapes a message, because its names and tags come from other users. They must not forge a log line or control a
    /// terminal.
    /// </summary>
    /// <remarks>
    /// Errors have several lines, as in consul-template. Only a line that begins like a timestamp is indented.
    /// </remarks>
    internal static string Escaped(string message) =>
        Forgery.Replace(
            message,
            static it =>
                it.Value == "\n" ? "\n  " : string.Create(CultureInfo.InvariantCulture, $@"\u{(int)it.Value[0]:x4}")
        );

    [GeneratedRegex(@"\n(?=\d{4}-)|[\p{Cc}-[\n\t]]", RegexOptions.CultureInvariant)]
    private static partial Regex Forgery { get; }

    public void Dispose()
    {
        _file?.Dispose();
        _syslog?.Dispose();
        (_file, _syslog) = (null, null);
    }

    private LogFile OpenFile(string path, SettingValues values)
    {
        try
        {
            var settings = new LogFileSettings
            {
                Path = path.EndsWith('/') ? path + "consul-template.log" : path,
                SizeMax = values.Get<long>("log_file.log_rotate_bytes"),
                AgeMax = values.Duration("log_file.log_rotate_duration") is { Ticks: > 0 } age
                    ? age
                    : TimeSpan.FromDays(1),
                OldFilesMax = int.CreateSaturating(values.Get<long>("log_file.log_rotate_max_files")),
            };
            return new LogFile(settings, time);
        }
        catch (IOException failure)
        {
            throw Wrong(failure.Message);
        }
    }

    /// <summary>Writes to an output of the log, whose failure is ignored.</summary>
    public static void Attempt(Action write)
    {
        try
        {
            write();
        }
        catch (Exception failure) when (failure is IOException or SocketException)
        {
            // A full disk or a stopped daemon must not keep the files from being rendered. The other outputs have the
            // line.
        }
    }

    private static RendererException Wrong(string message) => new(message, ExitCode.BadConfiguration);
}
