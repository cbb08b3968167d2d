using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation.Text;
using Praetor.Processes.Children;
using Praetor.Renderer.Queries;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Renderer.Functions;

/// <summary>
/// The functions that run programs or print. They do so in every pass, also in one whose output is thrown away.
/// </summary>
internal static class EffectFunctions
{
    private static readonly TimeSpan PluginTimeMax = TimeSpan.FromSeconds(30);

    /// <param name="library">
    /// Finds the library functions that format the output of <c>spew_dump</c> and <c>spew_printf</c>.
    /// </param>
    public static IEnumerable<TemplateFunction> All(
        Func<string, TemplateFunction> library,
        Stream standardOutput,
        TimeProvider time
    )
    {
        TemplateFunction Printing(string name, TemplateFunction text) =>
            text with
            {
                Name = name,
                Body = (run, all) =>
                {
                    standardOutput.Write(GoString.ToBytes(text.Body(run, all) as string));
                    return "";
                },
            };

        return
        [
            Printing("spew_dump", library("spew_sdump")),
            Printing("spew_printf", library("spew_sprintf")),
            new(
                "plugin",
                [GoType.String, GoType.String],
                (run, all) => Plugin([.. all.Cast<string>()], time, run.Cancellation)
            )
            {
                IsVariadic = true,
            },
        ];
    }

    [SuppressMessage(
        "Usage",
        "VSTHRD002",
        Justification = "The execution of a template is synchronous, and one runs at a time."
    )]
    private static string Plugin(string[] words, TimeProvider time, CancellationToken cancellationToken)
    {
        try
        {
            return words[0].Length == 0 ? "" : PluginAsync(words, time, cancellationToken).GetAwaiter().GetResult();
        }
        catch (ChildStartException notStarted)
        {
            throw new TemplateException(notStarted.Message);
        }
    }

    private static async Task<string> PluginAsync(
        string[] words,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var (name, arguments) = (
            GoQuote.Quote(words[0]),
            words[1..].Select(static it => it.Trim()).Where(static it => it.Length > 0)
        );
        using var process = ChildProcess.Start(new([words[0], .. arguments]) { Output = ChildOutput.Separate });
        using var deadline = new CancellationTokenSource(PluginTimeMax, time);
        using var cancelled = cancellationToken.Register(deadline.Cancel);
        try
        {
            var printed = BoundedBytes.ToEndAsync(process.Output, deadline.Token);
            var reported = BoundedBytes.ToEndAsync(process.Error, deadline.Token);
            await process.CompleteAsync(printed, reported, process.RunAsync(input: default, deadline.Token));
            var (output, errors) = (GoString.FromBytes(await printed), GoString.FromBytes(await reported));
            return process.ExitCode == 0
                ? output.Trim()
                : throw new TemplateException(
                    $"exec {name}: exit status {process.ExitCode}\n\nstdout:\n\n{output}\n\nstderr:\n\n{errors}"
                );
        }
        catch (Exception failure) when (failure is OperationCanceledException or IOException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw new TemplateException(
                $"exec {name}: {(failure is IOException ? failure.Message : $"did not finish in {GoDuration.From(PluginTimeMax)}")}"
            );
        }
    }
}
