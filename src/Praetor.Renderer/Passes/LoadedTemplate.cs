using Praetor.Foundation.Text;
using Praetor.Renderer.Functions;
using Praetor.Renderer.Settings;
using Praetor.Renderer.Writing;
using Praetor.Templates;

namespace Praetor.Renderer.Passes;

/// <summary>
/// A template with its functions and queries. It is parsed at its first execution, so that parse errors are handled
/// like execution errors.
/// </summary>
internal sealed class LoadedTemplate(TemplateSettings settings, QueryTable table, RendererFunctions functions)
{
    private readonly List<ExtraFile> _files = [];
    private Template? _parsed;

    public TemplateSettings Settings => settings;

    public TemplateQueries Queries { get; } = new(table);

    /// <summary>The calls of <c>writeToFile</c> in the last execution.</summary>
    public IReadOnlyList<ExtraFile> Files => [.. _files];

    /// <summary>
    /// Executes the template with the available responses. Returns the output, or null if a query has no response yet.
    /// </summary>
    /// <param name="timeout">Zero for none.</param>
    /// <exception cref="RendererException">The template is invalid, fails with this data, or times out.</exception>
    public string? Execute(TimeSpan timeout, TimeProvider time, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(
            timeout > TimeSpan.Zero ? timeout : Timeout.InfiniteTimeSpan,
            time
        );
        using var cancelled = cancellationToken.Register(deadline.Cancel);
        Queries.BeginExecution();
        _files.Clear();
        try
        {
            _parsed ??= Template.Parse(settings.Text, functions.Create(settings, Queries, _files), settings.Options);
            var text = _parsed.Execute(dot: null, deadline.Token);
            Queries.EndExecution();
            return Queries.Awaited.Count == 0 ? text : null;
        }
        catch (RepeatExecutionException)
        {
            return Execute(timeout, time, cancellationToken);
        }
        catch (TemplateException failure)
        {
            var secrets = Queries.Used.Where(static it => it.Query.IsSecret).Select(static it => it.Value);
            throw new RendererException(
                ErrorText.Format(settings.Name, _parsed is null ? "parse" : "execute", failure, secrets)
            );
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new RendererException(
                $"{settings.Name}: execute: took longer than render_timeout ({GoDuration.From(timeout)})"
            );
        }
    }
}
