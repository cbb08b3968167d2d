using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.RemoteExecution;

/// <summary>The job that agents run: a command line, an argument list or a script.</summary>
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record RemoteExecJob
{
    /// <summary>A command line for the shell.</summary>
    [JsonField(OmitEmpty = true)]
    public string Command { get; init; } = "";

    /// <summary>A program and its arguments, to be run without a shell.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Args { get; init; }

    /// <summary>The content of a script.</summary>
    [JsonField(OmitEmpty = true)]
    public byte[]? Script { get; init; }

    /// <summary>
    /// How long <c>consul exec</c> waits for a node that reports nothing. A command without output reports that it
    /// still runs.
    /// </summary>
    public GoDuration Wait { get; init; }
}
