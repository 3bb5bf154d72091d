"""Creates, ends and deletes a class, and has the pages that set it up.

    courses, course_lock     a class, and the lock around its changes
    course_views             the list of classes, the settings and the assignments
    staff_views              co-teachers and assistants
    kit_views, image_views   the course kit and the image descriptions

Start with: `courses.py`.
"""
