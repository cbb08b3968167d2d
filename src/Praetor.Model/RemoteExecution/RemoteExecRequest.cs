using Praetor.Foundation.Wire;

namespace Praetor.Model.RemoteExecution;

/// <summary>
/// The payload of the event <c>_rexec</c>, by which <c>consul exec</c> makes agents run a command. The job and its
/// results are KV entries under <c>PREFIX/SESSION/</c>, which are deleted together with the session.
/// </summary>
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record RemoteExecRequest
{
    /// <summary>The name of the event.</summary>
    public const string EventName = "_rexec";

    /// <summary>The first part of the keys.</summary>
    public string Prefix { get; init; } = "";

    /// <summary>The ID of the session that holds the entries.</summary>
    public string Session { get; init; } = "";

    /// <summary>The key of the <see cref="RemoteExecJob"/>.</summary>
    public string JobKey => $"{Prefix}/{Session}/job";

    /// <summary>
    /// The key of something that a node reports: <c>ack</c>, <c>out/00000</c> and so on, <c>exit</c>.
    /// </summary>
    public string ReportKey(string node, string report) => $"{Prefix}/{Session}/{node}/{report}";
}
