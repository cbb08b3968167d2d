using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.Logging;
using Praetor.Model.Json;

namespace Praetor.Logging;

/// <summary>
/// How a log entry looks: Consul's line, <c>2006-01-02T15:04:05.000Z [INFO]  agent.server: message</c>, or its JSON.
/// </summary>
internal static class LogLine
{
    public static string Text(DateTimeOffset time, LogLevel level, string name, LogFields entry, Exception? error)
    {
        var line = new StringBuilder(128);
        line.Append(time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture))
            .Append(' ')
            .Append(Label(level).PadRight(7))
            .Append(' ')
            .Append(name)
            .Append(": ")
            .Append(OneLine(entry.Text()));
        if (error is not null)
        {
            line.Append(": error=").Append(LogFields.Quoted(error.Message));
            if (level >= LogLevel.Error)
            {
                // Include the stack trace for a bug report. It is indented, so that its lines cannot be mistaken for
                // log entries.
                line.Append($"\n{error}".ReplaceLineEndings("\n    "));
            }
        }

        return line.Append('\n').ToString();
    }

    public static string Json(DateTimeOffset time, LogLevel level, string name, LogFields entry, Exception? error)
    {
        var (sentence, values) = entry.Split();
        var buffer = new ArrayBufferWriter<byte>(256);
        using (var json = new Utf8JsonWriter(buffer))
        {
            json.WriteStartObject();
            json.WriteString("@level", Word(level));
            json.WriteString("@message", sentence);
            json.WriteString("@module", name);
            json.WriteString(
                "@timestamp",
                time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.ffffff'Z'", CultureInfo.InvariantCulture)
            );
            if (error is not null)
            {
                values["error"] = error.ToString();
            }

            foreach (var (key, value) in values)
            {
                json.WritePropertyName(key);
                JsonWrite.Dynamic(json, value);
            }

            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(buffer.WrittenSpan) + "\n";
    }

    /// <summary>Escapes control characters, so that a name from a client cannot forge a log line.</summary>
    private static string OneLine(string text) =>
        text.Any(char.IsControl)
            ? string.Concat(text.Select(c => char.IsControl(c) ? $"\\u{(int)c:x4}" : c.ToString()))
            : text;

    private static string Label(LogLevel level) =>
        level switch
        {
            LogLevel.Trace => "[TRACE]",
            LogLevel.Debug => "[DEBUG]",
            LogLevel.Information => "[INFO]",
            LogLevel.Warning => "[WARN]",
            _ => "[ERROR]",
        };

    private static string Word(LogLevel level) =>
        level switch
        {
            LogLevel.Trace => "trace",
            LogLevel.Debug => "debug",
            LogLevel.Information => "info",
            LogLevel.Warning => "warn",
            _ => "error",
        };
}
