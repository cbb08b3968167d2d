using System.Text;

namespace Praetor.Cli.Output;

/// <summary>
/// One of a process's outputs. Texts go out as UTF-8 without a mark before them, and bytes as they are, since a value
/// of the KV store is any bytes. A command writes from one thread.
/// </summary>
/// <param name="stream">Receives the bytes. It should be buffered; it is flushed when the command has ended.</param>
public sealed class CommandOutput(Stream stream)
{
    /// <summary>The same output as a stream that does not wait for more, for what comes over time.</summary>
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

    /// <summary>Writes an escape sequence of the command's own.</summary>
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

    /// <summary>Writes a line of a command that keeps running: at once, or not at all if the output fails.</summary>
    public void Log(string line)
    {
        try
        {
            WriteLine(line);
            Flush();
        }
        catch (IOException)
        {
            // A full disk must not end the work, and there is no other place to say so.
        }
    }

    public void Flush() => stream.Flush();
}
