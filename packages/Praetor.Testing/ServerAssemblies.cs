using System.Diagnostics;
using System.Reflection;
using System.Runtime.ExceptionServices;
using System.Runtime.Loader;

namespace Praetor.Testing;

/// <summary>
/// Loads the server once, apart from the test's assemblies: both may use other versions of a library, and both have a
/// <c>Praetor.Client</c>.
/// </summary>
internal sealed class ServerAssemblies : AssemblyLoadContext
{
    private static readonly Lazy<ServerAssemblies> Loaded = new(() => new());

    private readonly AssemblyDependencyResolver _resolver;

    private ServerAssemblies()
        : base("Praetor")
    {
        var path = Path.Combine(AppContext.BaseDirectory, "praetor-runtime", "praetor.dll");
        _resolver = new(path);
        // Not null: the packages are built together.
        Run = LoadFromAssemblyPath(path)
            .GetType("Praetor.Composition.EmbeddedAgent")!
            .GetMethod("RunAsync")!
            .CreateDelegate<RunAgent>();
        try
        {
            ExceptionHandling.SetUnhandledExceptionHandler(Handle);
        }
        catch (InvalidOperationException)
        {
            // A process has one handler, and the test's own decides.
        }
    }

    public delegate Task RunAgent(string[] arguments, TextWriter output, Action started, CancellationToken stopping);

    /// <summary>Some server has thrown outside its loops and requests, as in the callback of a timer.</summary>
    public event Action<Exception>? Failed;

    public static ServerAssemblies Instance => Loaded.Value;

    public RunAgent Run { get; }

    // The server passes types of Microsoft.Extensions to ASP.NET Core, so it must share those that the framework has.
    protected override Assembly? Load(AssemblyName assemblyName) =>
        !IsInFramework(assemblyName) && _resolver.ResolveAssemblyToPath(assemblyName) is { } path
            ? LoadFromAssemblyPath(path)
            : null;

    private static bool IsInFramework(AssemblyName name) =>
        File.Exists(
            Path.GetFullPath(
                $"../{name.Name}.dll",
                typeof(Microsoft.AspNetCore.Builder.WebApplication).Assembly.Location
            )
        );

    private bool Handle(Exception unexpected)
    {
        var isOurs = new StackTrace(unexpected)
            .GetFrames()
            .Any(it => it.GetMethod() is { } method && GetLoadContext(method.Module.Assembly) == this);
        if (isOurs)
        {
            Failed?.Invoke(unexpected);
        }

        return isOurs;
    }
}
