using Praetor.Foundation.Text;
using Praetor.Platform.Ids;
using Praetor.Renderer.Commands;
using Praetor.Renderer.Consul;
using Praetor.Renderer.Nomad;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Queries;
using Praetor.Renderer.Settings;
using Praetor.Renderer.Vault;
using Praetor.Renderer.Writing;
using Praetor.RestClient;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.Templates.Library;
using Praetor.Templates.Running;
using Praetor.Templates.Values;

namespace Praetor.Renderer.Functions;

/// <summary>
/// Builds each template's function set from the shared functions and from the functions that use its queries or
/// settings.
/// </summary>
internal sealed class RendererFunctions
{
    private readonly FunctionSet _common;
    private readonly string _nomadNamespace;
    private readonly bool _hasEffects;

    /// <param name="values">The global settings.</param>
    /// <param name="variable">Gives an environment variable, or null.</param>
    /// <param name="standardOutput">
    /// Null disables side effects. The functions with effects then do nothing and return an empty string.
    /// </param>
    /// <param name="time">For the functions that read the clock.</param>
    public RendererFunctions(
        SettingValues values,
        Func<string, string?> variable,
        Stream? standardOutput,
        TimeProvider time
    )
    {
        _nomadNamespace = values.Text("nomad.namespace");
        _hasEffects = standardOutput is not null;
        _common = TemplateLibrary.AddTo(
            new FunctionSet(),
            new LibraryInputs(time.GetUtcNow, time.LocalTimeZone, new SystemEntropy())
        );
        GroupingFunctions.AddTo(_common, Library("explodeMap"));
        MachineFunctions.AddTo(_common, variable, time);
        _common.Add(
            new TemplateFunction("executeTemplate", [GoType.String, GoType.Any], ExecuteTemplate) { IsVariadic = true }
        );
        foreach (var function in EffectFunctions.All(Library, standardOutput ?? Stream.Null, time))
        {
            _common.Add(standardOutput is null ? function with { Body = static (_, _) => "" } : function);
        }
    }

    /// <param name="files">Receives the calls of <c>writeToFile</c>.</param>
    public FunctionSet Create(TemplateSettings template, TemplateQueries queries, List<ExtraFile> files)
    {
        var functions = _common.All.Aggregate(new FunctionSet(), static (set, function) => set.Add(function));
        KeyFunctions.AddTo(functions, queries);
        HealthFunctions.AddTo(functions, queries);
        CatalogFunctions.AddTo(functions, queries);
        MeshFunctions.AddTo(functions, queries);
        VaultFunctions.AddTo(functions, queries, new CertificateFunction(queries, template.Destination));
        new NomadFunctions(queries, _nomadNamespace).AddTo(functions);
        functions.Add(
            "file",
            (string path) => path.Length == 0 ? "" : queries.Fetch(CreateFileQuery(path.Trim(), template.Sandbox)) ?? ""
        );

        (TemplateRun? Run, GoNamed? Value) scratch = default;
        functions.Add(
            new TemplateFunction(
                "scratch",
                [],
                (run, _) => (scratch = scratch.Run == run ? scratch : (run, Scratch.Create())).Value
            )
        );

        functions.Add(
            new TemplateFunction(
                "writeToFile",
                [.. Enumerable.Repeat(GoType.String, 5)],
                (_, all) =>
                {
                    // An output with placeholders is discarded, and its arguments may be invalid.
                    if (_hasEffects && queries.Awaited.Count == 0)
                    {
                        files.Add(ExtraFile.Parse([.. all.Cast<string>()]));
                    }

                    return "";
                }
            )
            {
                IsVariadic = true,
            }
        );

        foreach (
            var denied in functions.All.Where(it => NamePatterns.MatchAny(template.DeniedFunctions, it.Name)).ToList()
        )
        {
            functions.Add(
                denied.Name,
                static object? (object?[] _) => throw new TemplateException("function is disabled")
            );
        }

        return functions;
    }

    private TemplateFunction Library(string name) =>
        _common.Find(name) ?? throw new InvalidOperationException($"The library has no function {name}");

    private static string ExecuteTemplate(TemplateRun run, object?[] arguments) =>
        arguments is [string name, .. { Length: <= 1 } dot]
            ? run.Render(name, dot.FirstOrDefault())
                ?? throw new TemplateException(
                    $"template: no template {GoQuote.Quote(name)} associated with template \"\""
                )
            : throw new TemplateException(
                $"executeTemplate: wrong number of arguments, expected 1 or 2, but got {arguments.Length}"
            );

    private static FileQuery CreateFileQuery(string path, string sandbox)
    {
        try
        {
            var query = new FileQuery(path, sandbox);
            query.CheckedPath();
            return query;
        }
        catch (ApiException outside)
        {
            throw new TemplateException(outside.Message);
        }
    }
}
