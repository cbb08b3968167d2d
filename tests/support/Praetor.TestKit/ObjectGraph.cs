using System.Reflection;
using System.Runtime.CompilerServices;

namespace Praetor.TestKit;

/// <summary>
/// Adds up the sizes of the objects that a root references. The size of the process's heap is no substitute, because array
/// pools and timers release the memory of earlier tests at any moment.
/// </summary>
public static class ObjectGraph
{
    private const int ArrayHeaderBytes = 24;
    private const int StringHeaderBytes = 22;

    private const BindingFlags OwnFields =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    /// <summary>Delegates and types are left out. No other thread may change the objects meanwhile.</summary>
    public static long MeasureBytes(object root)
    {
        var seen = new HashSet<object>(ReferenceEqualityComparer.Instance);
        var pending = new Stack<(object? Value, Type Slot)>([(root, typeof(object))]);
        var bytes = 0L;
        while (pending.TryPop(out var next))
        {
            if (next.Value is null or Delegate or MemberInfo or Pointer || next.Slot.IsPrimitive)
            {
                continue;
            }

            // A struct is part of the object that contains it, but its fields may reference other objects.
            if (next.Slot.IsValueType || seen.Add(next.Value))
            {
                bytes += next.Slot.IsValueType ? 0 : (MeasureOwnBytes(next.Value) + 7) & ~7;
                foreach (var part in ListParts(next.Value))
                {
                    pending.Push(part);
                }
            }
        }

        return bytes;
    }

    private static long MeasureOwnBytes(object value)
    {
        if (value is string text)
        {
            return StringHeaderBytes + (2L * text.Length);
        }

        if (value is Array array && array.GetType().GetElementType() is { } element)
        {
            return ArrayHeaderBytes + (array.LongLength * RuntimeHelpers.SizeOf(element.TypeHandle));
        }

        // The first instance also allocates the runtime's cache for the type. No finalizer may see an empty instance.
        CreateEmpty(value.GetType());
        var before = GC.GetAllocatedBytesForCurrentThread();
        CreateEmpty(value.GetType());
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }

#pragma warning disable CA1816 // This is not the dispose pattern.
    private static void CreateEmpty(Type type) => GC.SuppressFinalize(RuntimeHelpers.GetUninitializedObject(type));
#pragma warning restore CA1816

    private static IEnumerable<(object? Value, Type Slot)> ListParts(object value)
    {
        if (value is Array array && array.GetType().GetElementType() is { IsPrimitive: false } element)
        {
            foreach (var item in array)
            {
                yield return (item, element);
            }
        }

        for (var type = value.GetType(); type is not null; type = type.BaseType)
        {
            foreach (var field in type.GetFields(OwnFields))
            {
                yield return (field.GetValue(value), field.FieldType);
            }
        }
    }
}
