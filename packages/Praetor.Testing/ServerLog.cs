using System.Text;

namespace Praetor.Testing;

/// <summary>The end of a server's log, for any thread.</summary>
internal sealed class ServerLog : TextWriter
{
    // Thousands of lines; beyond that the older half is dropped.
    private const int LengthMax = 1_000_000;

    private readonly Lock _gate = new();
    private readonly StringBuilder _text = new();

    public override Encoding Encoding => Encoding.Unicode;

    public override void Write(char value) => Write(value.ToString());

    public override void Write(string? value)
    {
        lock (_gate)
        {
            if (_text.Append(value).Length > LengthMax)
            {
                _text.Remove(0, _text.Length - LengthMax / 2);
            }
        }
    }

    public override string ToString()
    {
        lock (_gate)
        {
            return _text.ToString();
        }
    }
}
