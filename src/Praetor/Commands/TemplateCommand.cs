using Praetor.Cli.Running;
using Praetor.Composition;
using Praetor.Processes.Self;
using Praetor.Renderer;

namespace Praetor.Commands;

/// <summary>
/// The command <c>template</c>. It connects the renderer to the standard streams, and releases unused memory while the
/// renderer is idle.
/// </summary>
internal sealed class TemplateCommand : ICommand
{
    public string Help => RendererProgram.Help;

    public IEnumerable<string> FlagNames => RendererProgram.FlagNames;

    public async Task<int> RunAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        // Bypass the context's buffers to keep the output in order, because child commands write to the same
        // descriptors.
        using var output = StandardStreams.OpenResults();
        using var error = StandardStreams.OpenErrorLog();
        using var ended = new CancellationTokenSource();
        var trimming = new MemoryTrim(context.Clock).RunAsync(ended.Token);
        try
        {
            return await new RendererProgram(output, error, context.Clock).RunAsync(arguments, cancellationToken);
        }
        finally
        {
            ended.Cancel();
            await trimming.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
