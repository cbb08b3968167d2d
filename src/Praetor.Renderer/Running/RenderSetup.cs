using Microsoft.Extensions.Logging;
using Praetor.Renderer.Commands;
using Praetor.Renderer.Functions;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Settings;
using Praetor.RestClient;

namespace Praetor.Renderer.Running;

/// <summary>
/// Everything that is derived from the flags and the settings without contacting a server. Each reload creates a new
/// instance.
/// </summary>
internal sealed class RenderSetup
{
    /// <exception cref="RendererException">A setting is invalid, or a template's source cannot be read.</exception>
    public RenderSetup(RendererFlags flags, SettingValues values, Stream standardOutput, TimeProvider time, ILogger log)
    {
        var prefix = values.Text("deduplicate.prefix").Trim('/');
        var isInvalid = prefix.Length > 0 && Array.Exists(prefix.Split('/'), static it => it is "" or "." or "..");
        if (isInvalid && !flags.IsOnce && values.IsOn("deduplicate"))
        {
            throw new RendererException(
                "deduplicate.prefix must not contain two slashes in a row, or the segment '.' or '..'",
                ExitCode.BadConfiguration
            );
        }

        (Flags, Values, StandardOutput, Time) = (flags, values, standardOutput, time);
        Consul = ServerSettings.ForConsul(
            values,
            ClientEnvironment.Read(Environment.GetEnvironmentVariable, log.LogVariableIgnored)
        );
        Exported = ExportedVariables.Build(values, Consul);
        var functions = new RendererFunctions(
            values,
            name => Exported.GetValueOrDefault(name) ?? Environment.GetEnvironmentVariable(name),
            flags.IsCheck ? null : standardOutput,
            time
        );
        Templates =
        [
            .. values.Templates.Select(own => new LoadedTemplate(
                new TemplateSettings(own, values),
                Queries,
                functions
            )),
        ];
        foreach (var block in values.Templates.Prepend(values))
        {
            block
                .Declared.Where(it => it.HasNoEffect && block.Has(it.Key))
                .ToList()
                .ForEach(it => log.LogSettingIgnored(it.Key));
        }

        if (Templates.Count == 0 && Child is null)
        {
            log.LogNoTemplate();
        }
    }

    public RendererFlags Flags { get; }

    public SettingValues Values { get; }

    public Stream StandardOutput { get; }

    public TimeProvider Time { get; }

    public ClientSettings Consul { get; }

    /// <summary>See <see cref="ExportedVariables"/>.</summary>
    public IReadOnlyDictionary<string, string> Exported { get; }

    public QueryTable Queries { get; } = new();

    /// <summary>In the order of their sources, in which they are executed and written.</summary>
    public IReadOnlyList<LoadedTemplate> Templates { get; }

    /// <summary>The program of exec mode; null without one.</summary>
    public CommandSettings? Child =>
        Values.Truth("exec.enabled") && !Flags.IsParseOnly
            ? CommandSettings.Create(Values.List("exec.command"), Values.Duration("exec.timeout"), Values)
            : null;

    /// <inheritdoc cref="LoadedTemplate.Execute"/>
    public string? Execute(LoadedTemplate template, CancellationToken cancellationToken) =>
        template.Execute(Values.Duration("render_timeout"), Time, cancellationToken);
}
