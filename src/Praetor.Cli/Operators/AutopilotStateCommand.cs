using System.Globalization;
using System.Text;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Json;
using Praetor.Model.Operations;

namespace Praetor.Cli.Operators;

/// <summary>Shows what autopilot knows of the servers: <c>operator autopilot state</c>.</summary>
internal sealed class AutopilotStateCommand : ApiCommand
{
    private const string Pretty = "pretty";
    private const string Json = "json";

    private readonly GoFlag<string> _format;

    public AutopilotStateCommand()
        : base(HttpFlagKinds.Server) =>
        _format = Flags.AddString("format", Pretty, "The output format: pretty or json.");

    protected override string Usage => "praetor operator autopilot state [options]";

    protected override string Description =>
        """
            Shows the health and the Raft role of each server.

                $ praetor operator autopilot state
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (_format.Value is not (Pretty or Json))
        {
            return Task.FromResult(Fail(context, $"Invalid format: {_format.Value}. Use one of: {Pretty}, {Json}"));
        }

        return RequestAsync(
            context,
            "Error querying Autopilot state",
            async client =>
            {
                var state = await client.Operator.AutopilotStateAsync(Reading, cancellationToken);
                context.Output.WriteLine(
                    _format.Value == Json
                        ? Encoding.UTF8.GetString(GoJson.Encode(state, GoJson.Pretty))
                        : Describe(state)
                );
                return ExitCodes.Success;
            }
        );
    }

    private static string Describe(AutopilotReport state)
    {
        var text = new StringBuilder();
        Line($"Healthy:                      {Text(state.Healthy)}");
        Line($"Failure Tolerance:            {state.FailureTolerance}");
        Line($"Optimistic Failure Tolerance: {state.OptimisticFailureTolerance}");
        Line($"Leader:                       {state.Leader}");
        Line($"Voters:");
        foreach (var voter in state.Voters ?? [])
        {
            Line($"   {voter}");
        }

        Line($"Servers:");
        foreach (var (id, server) in state.Servers ?? new SortedList<string, AutopilotServerReport>())
        {
            Line($"   {id}");
            Line($"      Name:            {server.Name}");
            Line($"      Address:         {server.Address}");
            Line($"      Version:         {server.Version}");
            Line($"      Status:          {server.Status}");
            Line($"      Node Type:       {server.NodeType}");
            Line($"      Node Status:     {server.NodeStatus}");
            Line($"      Healthy:         {Text(server.Healthy)}");
            Line($"      Last Contact:    {server.LastContact}");
            Line($"      Last Term:       {server.LastTerm}");
            Line($"      Last Index:      {server.LastIndex}");
            if (server.Meta is { Count: > 0 } meta)
            {
                Line($"      Meta");
                foreach (var (key, value) in meta.OrderBy(static pair => pair.Key, StringComparer.Ordinal))
                {
                    Line($"         {GoQuote.Quote(key)}: {GoQuote.Quote(value)}");
                }
            }
        }

        return text.ToString();

        void Line(FormattableString line) => text.Append(line.ToString(CultureInfo.InvariantCulture)).Append('\n');
    }

    private static string Text(bool value) => value ? "true" : "false";
}
