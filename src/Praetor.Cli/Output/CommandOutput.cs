using System.Text;
using Praetor.Processes.Self;

namespace Praetor.Cli.Output;

/// <summary>
/// Standard output or standard error. Text is written as UTF-8 without a byte order mark. Bytes are not re-encoded,
/// because a KV value may be binary. Not thread-safe.
/// </summary>
/// <param name="stream">Receives the bytes. It should be buffered; it is flushed when the command has ended.</param>
public sealed class CommandOutput(Stream stream)
{
    private bool _hasLostLog;

    /// <summary>The same output, flushed after every write, for streaming.</summary>
    public Stream Unbuffered { get; } = new UnbufferedStream(stream);

    /// <summary>Whether the output is a terminal that understands escape sequences.</summary>
    public bool IsTerminal { get; init; }

    /// <summary>Whether the user accepts colour on a terminal; see https://no-color.org.</summary>
    public bool AllowsColour { get; init; }

    /// <summary>
    /// Whether control characters are written as escapes such as <c>\u001b</c>. Set it for every kind of terminal:
    /// names, tags and values come from other users, and could otherwise move the cursor or write to the clipboard.
    /// </summary>
    public bool EscapesControls { get; init; }

    /// <summary>Writes text; see <see cref="EscapesControls"/>.</summary>
    public void Write(string text) => Write(Encoding.UTF8.GetBytes(text));

    /// <summary>Writes bytes; see <see cref="EscapesControls"/>.</summary>
    public void Write(ReadOnlySpan<byte> bytes) =>
        stream.Write(EscapesControls ? ControlCharacters.Escape(bytes) : bytes);

    /// <summary>Writes a trusted escape sequence without escaping it.</summary>
    public void WriteControl(ReadOnlySpan<byte> sequence) => stream.Write(sequence);

    /// <summary>Writes a text and a line end.</summary>
    public void WriteLine(string text)
    {
        Write(text);
        stream.WriteByte((byte)'\n');
    }

    /// <summary>Writes an error and a line end; in red on a terminal.</summary>
    public void WriteFailure(string text)
    {
        var isColoured = IsTerminal && AllowsColour;
        WriteControl(isColoured ? "\e[31m"u8 : []);
        Write(text);
        WriteControl(isColoured ? "\e[0m\n"u8 : "\n"u8);
    }

    /// <summary>Writes and flushes a log line of a long-running command. I/O errors are ignored.</summary>
    public void Log(string line)
    {
        try
        {
            WriteLine(line);
            Flush();
        }
        catch (OutputException)
        {
            // A full disk must not stop the command, and there is nowhere else to report it.
            _hasLostLog = true;
        }
    }

    public void Flush()
    {
        try
        {
            stream.Flush();
        }
        catch (OutputException) when (_hasLostLog)
        {
            // The buffer still has a log line, whose loss must not change the command's exit code.
        }
    }
}
