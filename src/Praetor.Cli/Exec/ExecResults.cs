using System.Text;
using Praetor.Cli.Output;

namespace Praetor.Cli.Exec;

/// <summary>Counts and prints the nodes' reports about a remote execution as they arrive.</summary>
/// <param name="isVerbose">Whether acknowledgements are shown too.</param>
internal sealed class ExecResults(CommandOutput output, bool isVerbose)
{
    private int _acknowledged;
    private int _completed;

    /// <summary>Whether a node has acknowledged the job and has not finished it.</summary>
    public bool IsRunning => _acknowledged > _completed;

    /// <summary>Whether the command has failed on a node.</summary>
    public bool HasFailure { get; private set; }

    /// <summary>The line that is printed last, with the counts of nodes.</summary>
    public string Summary => $"{_completed} / {_acknowledged} node(s) completed / acknowledged";

    /// <summary>Adds a report and prints it.</summary>
    /// <param name="key"><c>NODE/ack</c>, <c>NODE/out/NUMBER</c> or <c>NODE/exit</c>.</param>
    /// <param name="value">The output, or the exit code.</param>
    public void Add(string key, byte[] value)
    {
        var text = Encoding.UTF8.GetString(value);
        switch (key.Split('/'))
        {
            case [var node, "ack"]:
                _acknowledged++;
                if (isVerbose)
                {
                    output.WriteLine($"==> {node}: acknowledged");
                }

                break;
            case [var node, "out", _] when text.Length > 0:
                var lines = text.Split('\n').Select(line => $"    {node}: {line}");
                output.WriteLine(string.Join('\n', lines).TrimEnd());
                break;
            case [var node, "exit"]:
                _completed++;
                HasFailure |= text != "0";
                output.WriteLine($"==> {node}: finished with exit code {text}");
                break;
        }

        output.Flush();
    }
}
