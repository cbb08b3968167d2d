using Microsoft.Extensions.Logging;
using Praetor.Foundation.Text;

namespace Praetor.Renderer.Running;

/// <summary>
/// <c>-check</c>: executes each template once without data and without effects, and prints the queries that it would
/// start.
/// </summary>
internal static class TemplateCheck
{
    /// <summary>Reports the errors of all templates, and gives the exit code.</summary>
    public static int Run(RenderSetup setup, ILogger log, CancellationToken cancellationToken)
    {
        var code = 0;
        foreach (var template in setup.Templates)
        {
            try
            {
                setup.Execute(template, cancellationToken);
                var queries = template
                    .Queries.Awaited.Order(StringComparer.Ordinal)
                    .Select(static name => $"  {name}\n");
                setup.StandardOutput.Write(GoString.ToBytes($"{template.Settings}\n{string.Concat(queries)}"));
            }
            catch (RendererException wrong)
            {
                log.LogFailed(wrong.Message);
                code = (int)wrong.Code;
            }
        }

        return code;
    }
}
