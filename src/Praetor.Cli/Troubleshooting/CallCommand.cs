using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Model.Json;
using Praetor.Model.Mesh;

namespace Praetor.Cli.Troubleshooting;

/// <summary>Prints the agent's explanation of a call through the mesh: <c>troubleshoot call</c>.</summary>
internal sealed class CallCommand : ApiCommand
{
    private readonly TableFormat _format;

    public CallCommand()
        : base(HttpFlagKinds.Server) => _format = new TableFormat(Flags);

    protected override string Usage => "praetor troubleshoot call [options] SRC DST";

    protected override string Description =>
        """
            Explains why the service SRC cannot reach the service DST. The command checks
            the upstream, routes, intentions, instances, certificates and proxies, and the
            calls that built-in proxies have observed.

            The exit code is 0 if there is no problem, 2 for warnings, 3 if a step fails,
            and 1 if the request to the agent fails.

                $ praetor troubleshoot call web db
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments is not [var source, var destination])
        {
            return Fail(context, "Error: command requires exactly two arguments: src and dst");
        }

        return await RequestAsync(
            context,
            "Error examining the call",
            async client =>
            {
                var explanation = await client.Intentions.ExplainAsync(source, destination, Reading, cancellationToken);
                Write(context.Output, explanation);
                var statuses = (explanation.Steps ?? []).Select(static it => it.Status);
                return ExitCodes.FromWorstStatus(statuses.Where(static it => it != CallStep.Unknown));
            }
        );
    }

    private void Write(CommandOutput output, CallExplanation explanation)
    {
        if (_format.IsJson)
        {
            output.Write([.. GoJson.Encode(explanation, GoJson.Pretty), (byte)'\n']);
            return;
        }

        foreach (var step in explanation.Steps ?? [])
        {
            output.WriteLine(Columns.Printable($"{step.Status.ToUpperInvariant(), -8}  {step.Service}: {step.Text}"));
            foreach (var line in new[] { step.Detail, step.Remedy }.Where(static it => it.Length > 0))
            {
                output.WriteLine($"          {Columns.Printable(line)}");
            }
        }
    }
}
